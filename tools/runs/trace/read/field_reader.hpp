// The visitor of record_fields.hpp that fills a record from a line of a trace.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "tools/base/quick_json/elements.hpp"
#include "tools/runs/trace/record_fields.hpp"

namespace tools::record_form {

// What hangs off the records of one trace, and what else is kept from line to line.
struct RecordParts {
  core::Details details;
  core::Event event;
  core::EventNames names;
  std::vector<std::pair<std::string_view, JsonElement>> fields;  // of the line
};

// A field is missing or invalid; what() says which.
struct BadField : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class FieldReader {
  using Name = std::string_view;

 public:
  // REQUIRES: the record has only its kind and its time.
  FieldReader(simdjson::dom::object line, core::Record& record, RecordParts& parts, const sim::Scenario& scenario);

  void read();  // throws BadField

  core::Details& details();
  core::Event& event();
  void optional(Name name, bool, const auto& fields) {
    if (find(name) != nullptr) fields();
  }
  void told(Name, const auto&) {}
  void fact(auto fact, const auto& fields) {
    fields(fact);
    details() = core::details_of(fact);
  }

  template <class Number>
  void operator()(Name name, Number& number, Whole) {
    std::conditional_t<std::is_signed_v<Number>, std::int64_t, std::uint64_t> wide = 0;
    if (!get(name, wide)) lacks("has a whole number", name);
    number = static_cast<Number>(wide);
  }
  template <class Enum>
  void operator()(Name name, Enum& word, Word form) {
    const std::string_view value = text(name);
    for (std::size_t i = 0; i < form.count; ++i) {
      word = static_cast<Enum>(i);
      if (value == name_of(word)) return;
    }
    throw BadField("this program knows no " + std::string{name} + " \"" + std::string{value} + "\"");
  }
  void operator()(Name name, std::uint32_t& number, FromOne);
  void operator()(Name name, std::uint64_t& index, Item);
  void operator()(Name name, core::Instant& time, Time);
  void operator()(Name name, bool& flag, Flag);
  void operator()(Name name, std::string& value, Text) { value = text(name); }
  void operator()(Name name, std::string& value, TextOrNull);
  void operator()(Name name, std::vector<std::string>& texts, Texts);
  void operator()(Name name, core::Member& node, Node);
  void operator()(Name name, std::vector<core::Member>& nodes, Nodes);
  void operator()(Name name, std::vector<core::Link>& links, Links);
  void operator()(Name name, core::EventId& id, Id);
  void operator()(Name name, core::EventId& id, Mention) { (*this)(name, id, Id{}); }
  void operator()(Name name, std::vector<core::EventId>& ids, Mentions);
  void operator()(Name name, core::Record& record, EventName);
  void operator()(Name name, core::Record& record, MessageType);
  void operator()(Name name, std::string& json, Body);
  void operator()(Name name, std::string& payload, Voters);
  void operator()(Name name, core::Event& event, Map);
  void operator()(Name name, std::uint32_t& approach, Approach);

 private:
  // Null: the line has none.
  [[nodiscard]] const JsonElement* find(Name name) const {
    for (const auto& [key, value] : parts_.fields)
      if (key.size() == name.size() && key[0] == name[0] && key == name) return &value;
    return nullptr;
  }
  // False: it is missing, or has another type.
  bool get(Name name, auto& value) const {
    const JsonElement* const found = find(name);
    return found != nullptr && found->get(value) == simdjson::SUCCESS;
  }
  [[nodiscard]] std::string_view text(Name name) const;
  [[nodiscard]] std::vector<JsonElement> list(Name name) const;  // empty if it is missing
  [[nodiscard]] core::Member member(JsonElement value) const;    // null: nobody
  [[nodiscard]] core::EventId event_id(JsonElement value) const;
  [[noreturn]] void lacks(const std::string& what, Name name) const;

  core::Record& record_;
  RecordParts& parts_;
  const sim::Scenario& scenario_;
};

}  // namespace tools::record_form
