// Walks through a table of the format and writes each key with the value of its member. A key whose member has no
// possible value (an empty text, a number below the range) is left out.
#pragma once

#include "sim/base/text/json.hpp"
#include "sim/scenario/format.hpp"
#include "sim/scenario/json/scenario_json_parts.hpp"
#include "sim/scenario/word_list.hpp"

namespace tools {

// The word for a value, or null.
Json word_of(const auto& value, const auto& words) {
  for (const auto& word : words)
    if (word.value == value) return word.text;
  return nullptr;
}

struct KeyWriter {
  const sim::Scenario& scenario;
  bool with_defaults = true;

  // `standard` has the defaults.
  template <class Value>
  Json keys(const auto& table, const Value& value, const Value& standard = Value{}) const {
    Json out = Json::object();
    sim::format::each_key(
        table, value, standard,
        [&](const char* key, const auto& member, const auto& usual, const auto& kind, const sim::format::About& about) {
          if (is_written(about, member == usual)) put(out, key, json(member, kind));
        });
    return out;
  }
  [[nodiscard]] bool is_written(const sim::format::About& about, bool is_default) const;
  static void put(Json& map, const char* key, Json value);  // unless it is null

  // One value of each kind. Null: the key is left out.
  template <class T>
  Json json(const std::optional<T>& value, const auto& kind) const {
    return value ? json(*value, kind) : Json();
  }
  Json json(core::Duration value, sim::format::Span) const { return sim::show(value); }
  Json json(core::Duration value, sim::format::WithinRun) const { return sim::show(value); }
  Json json(core::Duration value, sim::format::UpTo) const { return sim::show(value); }
  Json json(std::uint64_t value, sim::format::Whole whole) const { return value < whole.least ? Json() : Json(value); }
  Json json(std::int64_t value, sim::format::Integer) const { return value; }
  Json json(std::uint32_t value, sim::format::Thousandths) const { return milli_json(value); }
  Json json(core::Id128 value, sim::format::Id) const { return id_json(value); }
  Json json(const std::string& value, sim::format::Text) const { return value.empty() ? Json() : Json(value); }
  Json json(const std::vector<std::string>& value, sim::format::Texts) const {
    return value.empty() ? Json() : Json(value);
  }
  Json json(const std::string& value, sim::format::Line) const { return value; }
  Json json(const std::string& value, sim::format::Name) const { return value; }
  Json json(const std::string& value, sim::format::Body) const { return value.empty() ? Json() : Json::parse(value); }
  Json json(const std::string& value, sim::format::OneOf) const { return value; }
  Json json(const std::string& value, sim::format::SomeOf) const {
    return value.find(',') == std::string::npos ? Json(value) : Json(sim::listed_words(value));
  }
  Json json(bool value, sim::format::Truth) const { return value; }
  Json json(core::Member value, sim::format::OneNode) const {
    return value == core::kNobody ? Json() : Json(scenario.group.members.at(value).name);
  }
  Json json(const sim::PlannedEvent& value, sim::format::AskedNode) const;
  Json json(const sim::Target& value, sim::format::Nodes) const { return target_json(value, scenario); }
  Json json(const sim::Latency& value, sim::format::Delay) const { return latency_json(value); }
  Json json(const std::vector<std::string>& value, sim::format::Rules) const { return value; }
  Json json(const sim::Expect::FinalLeader& value, sim::format::Leader) const;
  Json json(const std::vector<sim::Expect::LeaderAt>& value, sim::format::LeaderTimes) const;
  Json json(const std::vector<sim::RateChange>& value, sim::format::RateTimes) const;
  Json json(const sim::Expect::Counts& value, sim::format::Counts) const;
  Json json(const sim::Expect::MessageCounts& value, sim::format::MessageCounts) const;
  Json json(const std::vector<std::uint32_t>& value, sim::format::Events) const;
  template <class T>
  Json json(T value, const sim::format::Form<T>& form) const {
    const std::string text = form.show(value);
    return text.empty() ? Json() : Json(text);
  }
  Json json(auto value, const sim::format::WordList auto& words) const { return word_of(value, words); }
  template <class T, std::size_t n>  // here "none" has a word, too
  Json json(std::optional<T> value, const std::array<sim::format::Word<std::optional<T>>, n>& words) const {
    return word_of(value, words);
  }
};

}  // namespace tools
