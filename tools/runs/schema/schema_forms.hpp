// The JSON Schema of a map of the scenario format, made from the format's tables and from keys that are added one by
// one.
#pragma once

#include <string>
#include <vector>

#include "sim/base/text/json.hpp"
#include "sim/scenario/json/key_writer.hpp"

namespace tools {

using Text = std::string;

Json pattern(const char* regex);
Json array_of(const Json& items, std::size_t least = 0, std::size_t most = 0);

// The rules of each kind of value.
struct SchemaOf {
  Json operator()(sim::format::Span) const { return pattern(sim::format::kDuration.pattern); }
  Json operator()(sim::format::WithinRun) const { return pattern(sim::format::kDuration.pattern); }
  Json operator()(sim::format::UpTo) const { return pattern(sim::format::kDuration.pattern); }
  Json operator()(sim::format::Whole whole) const {
    return {{"type", "integer"}, {"minimum", whole.least}, {"maximum", whole.most}};
  }
  Json operator()(sim::format::Bytes bytes) const {
    return {{"anyOf", {(*this)(sim::format::Whole{bytes}), pattern(sim::format::Bytes::kPattern)}}};
  }
  Json operator()(sim::format::Integer) const { return {{"type", "integer"}}; }
  Json operator()(sim::format::Thousandths) const {
    return {{"type", "number"}, {"exclusiveMinimum", 0}, {"maximum", 100}};
  }
  Json operator()(sim::format::Id) const {
    return {{"anyOf", {{{"type", "integer"}, {"minimum", 0}}, {{"type", "string"}, {"format", "uuid"}}}}};
  }
  Json operator()(sim::format::Text) const { return {{"type", "string"}, {"minLength", 1}}; }
  Json operator()(sim::format::Truth) const { return {{"type", "boolean"}}; }
  Json operator()(sim::format::All) const { return {{"enum", {"all"}}}; }
  Json operator()(sim::format::Name) const { return {{"type", {"string", "integer"}}}; }
  Json operator()(sim::format::Body) const { return {{"type", "object"}, {"required", {"type"}}}; }
  Json operator()(sim::format::OneNode) const { return {{"type", {"string", "integer"}}}; }
  Json operator()(sim::format::OneOf one) const {
    return {{"enum", Json(std::vector<Text>(one.names.begin(), one.names.end()))}};
  }
  Json operator()(sim::format::Line) const { return {{"type", {"string", "number"}}}; }
  Json operator()(sim::format::Texts) const {
    const Json one = (*this)(sim::format::Text{});
    return {{"anyOf", Json::array({one, {{"type", "array"}, {"items", one}}})}};
  }
  Json operator()(sim::format::SomeOf some) const {
    const Json one = (*this)(sim::format::OneOf{some.names});
    return {{"anyOf", Json::array({one, {{"type", "array"}, {"items", one}, {"minItems", 1}}})}};
  }
  // Draft 7 ignores what stands beside a $ref, so each has an anyOf around it.
  Json operator()(sim::format::Nodes) const { return {{"anyOf", {{{"$ref", "#/definitions/nodes"}}}}}; }
  Json operator()(sim::format::Groups) const {
    const Json groups{{"type", "array"}, {"items", (*this)(sim::format::Nodes{})}, {"minItems", 1}};
    return {{"anyOf", Json::array({groups})}};
  }
  Json operator()(sim::format::Delay) const { return {{"anyOf", {{{"$ref", "#/definitions/latency"}}}}}; }
  Json operator()(sim::format::AskedNode) const { return (*this)(sim::format::Name{}); }
  Json operator()(sim::format::Leader) const { return (*this)(sim::format::Name{}); }
  Json operator()(sim::format::Events) const { return array_of((*this)(sim::format::Name{}), 2); }
  Json operator()(sim::format::Rules) const;
  Json operator()(sim::format::LeaderTimes) const { return by_time((*this)(sim::format::Leader{})); }
  Json operator()(sim::format::RateTimes) const { return by_time((*this)(sim::format::kRate)); }
  static Json by_time(const Json& values);
  Json operator()(sim::format::Counts counts) const;
  Json operator()(sim::format::MessageCounts) const {
    return {{"type", "object"}, {"additionalProperties", (*this)(sim::format::Whole{})}};
  }
  template <class T>
  Json operator()(const sim::format::Form<T>& form) const {
    return pattern(form.pattern);
  }
  Json operator()(const sim::format::WordList auto& words) const {
    Json names = Json::array();
    for (const auto& word : words) names.push_back(word.text);
    return {{"enum", names}};
  }
};
inline constexpr SchemaOf schema_of;

// One kind of value with what it means and examples, which are YAML.
Json value(const Text& about, const Json& rules, const Text& examples = {});
Json word(const Text& about, const Json& words);
Json list(const Text& about, const Json& items, const Text& examples);

class MapSchema {
 public:
  // For the tables of the format.
  void operator()(const char* key, const auto& member, const auto& kind, const sim::format::About& about) {
    const Json standard = about.needed || key == with_ ? Json() : default_writer().json(member, kind);
    add_described(key, schema_of(kind), about, standard.empty() ? Json() : standard, range_of(kind));
  }
  // A key that is in no table.
  MapSchema& add(const Text& key, const Json& schema, bool needed = false);
  // A key that takes one of some words, or a number, may also have a value with these rules.
  void also(const Text& key, const Json& rules) {
    Json& schema = properties_[key];
    Json own = Json::object();
    for (const char* rule : {"enum", "type", "minimum", "maximum"}) {
      if (schema.contains(rule)) own[rule] = schema[rule];
      schema.erase(rule);
    }
    schema["anyOf"] = Json::array({own, rules});
  }
  // The keys that follow go with this one, and mean nothing in items without it. "": they go with any.
  MapSchema& with(const Text& key) { return with_ = key, *this; }
  // Exactly one of these keys must be there.
  MapSchema& one_of(const std::vector<Text>& keys);

  // It has no other keys, but for x- ones, which may hold notes and anchors.
  [[nodiscard]] Json schema(const Text& about) const;

 private:
  static KeyWriter default_writer();
  static Text range_of(sim::format::Span span);
  static Text range_of(const auto&) { return ""; }
  void add_described(const Text& key, const Json& rules, const sim::format::About& about, const Json& standard,
                     const Text& range);

  Json properties_ = Json::object(), required_ = Json::array(), choices_ = Json::array();
  Text with_;
};

// A map that has just the keys of a table. `standard` has their defaults.
Json map_of(const auto& table, const auto& standard, const Text& about) {
  MapSchema keys;
  table(standard, keys);
  return keys.schema(about);
}

}  // namespace tools
