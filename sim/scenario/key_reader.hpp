// Walks through a table of the format and reads each key into its member. Members of keys that are missing or wrong
// keep their value.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/scenario/format_network.hpp"
#include "sim/scenario/parts.hpp"

namespace sim {

class KeyReader {
 public:
  KeyReader(Fields& fields, Context& context, Allowed nodes = Allowed::words)
      : fields_{fields}, context_{context}, nodes_{nodes} {}

  void operator()(std::string_view key, auto& out, const auto& kind, const format::About& about) const {
    if (key == skipped_)
      fields_.find(key);
    else if (!about.needed || fields_.need(key) != nullptr)
      read(key, out, kind);
  }
  // The value of this key has another form than the table says. The caller reads it.
  void skip(std::string_view key) { skipped_ = key; }

 private:
  void read(std::string_view key, auto& out, format::Span span) const {
    fields_.duration(key, out, span.least, span.most);
  }
  void read(std::string_view key, auto& out, format::WithinRun within) const {
    fields_.duration(key, out, within.least, context_.scenario.duration);
  }
  void read(std::string_view key, auto& out, format::UpTo other) const { fields_.duration(key, out, {}, other.most); }
  void read(std::string_view key, auto& out, format::Whole whole) const {
    fields_.count(key, out, whole.least, whole.most);
  }
  void read(std::string_view key, auto& out, format::Bytes bytes) const {
    fields_.count(key, out, bytes.least, bytes.most, parse_bytes);
  }
  void read(std::string_view key, auto& out, format::Integer) const { fields_.get(key, out, parse_integer); }
  void read(std::string_view key, auto& out, format::Thousandths) const { fields_.get(key, out, parse_milli); }
  void read(std::string_view key, auto& out, format::Id) const { fields_.get(key, out, parse_id); }
  void read(std::string_view key, std::string& out, format::Text) const { fields_.text(key, out); }
  void read(std::string_view key, Words& out, format::Texts) const { fields_.texts(key, out); }
  void read(std::string_view key, std::string& out, format::Line) const {
    fields_.get(
        key, out, +[](std::string_view text) { return Parsed<std::string>{std::string{text}}; });
  }
  void read(std::string_view key, std::string& out, format::Name) const { fields_.text(key, out); }
  void read(std::string_view key, std::string& out, format::Body) const {
    if (const yaml::Node* node = fields_.find(key)) out = decode_body(*node, key, context_.problems);
  }
  void read(std::string_view key, bool& out, format::Truth) const { fields_.truth(key, out); }
  void read(std::string_view key, Member& out, format::OneNode) const {
    if (const yaml::Node* node = fields_.find(key)) out = decode_member(*node, key, {}, context_).value_or(out);
  }
  void read(std::string_view key, Target& out, format::Nodes) const {
    if (const yaml::Node* node = fields_.find(key)) out = decode_target(*node, key, nodes_, context_).value_or(out);
  }
  void read(std::string_view key, auto& out, format::Delay) const {
    const yaml::Node* node = fields_.find(key);
    if (const auto latency = node != nullptr ? decode_latency(*node, context_) : std::nullopt) out = *latency;
  }
  void read(std::string_view key, std::vector<RateChange>& out, format::RateTimes) const;  // in decode_programs.cpp
  void read(std::string_view key, PlannedEvent& out, format::AskedNode) const;             // in decode_request.cpp
  // In decode_expect.cpp.
  void read(std::string_view key, Words& out, format::Rules) const;
  void read(std::string_view key, std::optional<Expect::FinalLeader>& out, format::Leader) const;
  void read(std::string_view key, std::vector<Expect::LeaderAt>& out, format::LeaderTimes) const;
  void read(std::string_view key, Expect::Counts& out, format::Counts counts) const;
  void read(std::string_view key, Expect::MessageCounts& out, format::MessageCounts) const;
  void read(std::string_view key, auto&, format::Events) const { fields_.find(key); }  // see decode_expected_events()
  void read(std::string_view key, std::string& out, format::OneOf one) const {
    std::vector<format::Word<std::string>> words;
    for (const std::string_view name : one.names) words.push_back({name, std::string{name}});
    fields_.choice(key, out, words);
  }
  void read(std::string_view key, std::string& out, format::SomeOf some) const {
    fields_.choices(key, out, {some.names.begin(), some.names.end()});
  }
  void read(std::string_view key, auto& out, const format::WordList auto& words) const {
    fields_.choice(key, out, words);
  }
  template <class T>
  void read(std::string_view key, auto& out, const format::Form<T>& form) const {
    fields_.get(key, out, form.parse);
  }

  Fields& fields_;
  Context& context_;
  Allowed nodes_;
  std::string_view skipped_;
};

// The values of a map whose keys are times within the run, by time. `form`: "leaders, as in {20s: n4}".
std::map<Duration, const yaml::Node*> decode_timed_values(const yaml::Node& map, const std::string& key,
                                                          const std::string& form, Context& context);

// Without `stop`, a load ends `settle` before the run. That is final only in saved failures, which may leave out such a
// `stop`; for other files see load_end.hpp. REQUIRES: `stop` was kNoStop before the keys were read.
inline constexpr Duration kNoStop{INT64_MAX};
void decode_stop(const Fields& fields, auto& load, Context& context) {
  const Scenario& scenario = context.scenario;
  if (load.stop == kNoStop)
    load.stop = std::max(load.start, scenario.duration - scenario.expect.settle);
  else if (load.stop <= load.start)
    context.problems.add(fields.value("stop"),
                         "stop: " + show(load.stop) + " is not after start (" + show(load.start) + ")");
}

}  // namespace sim
