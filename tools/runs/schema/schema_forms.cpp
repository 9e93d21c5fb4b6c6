#include "tools/runs/schema/schema_forms.hpp"

#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/write/yaml_text.hpp"
#include "sim/scenario/yaml_tree.hpp"
#include "tools/runs/trace/record_kinds.hpp"

namespace tools {
namespace {

namespace format = sim::format;

// A value as JSON has it: numbers and truth values are no texts.
Json json_of(const sim::yaml::Node& node) {
  if (node.scalar()) {
    const Json plain = Json::parse_or_discard(node.text);
    return plain.is_discarded() ? Json(node.text) : plain;
  }
  Json json = node.map() ? Json::object() : Json::array();
  for (std::size_t i = 0; i < node.items.size(); ++i)
    (node.map() ? json[node.keys[i].text] : json[i]) = json_of(node.items[i]);
  return json;
}

Json examples_of(const Text& yaml) {
  return json_of(std::get<sim::yaml::Node>(sim::yaml::parse("[" + yaml + "]")));
}

// "What it is (from 1us to 24h; default: 500ms)."
Text with_notes(Text about, const Text& range, const Text& standard) {
  const Text notes =
      range + (range.empty() || standard.empty() ? "" : "; ") + (standard.empty() ? "" : "default: " + standard);
  if (notes.empty()) return about;
  about.pop_back();  // the full stop
  return about + " (" + notes + ").";
}

Text in_mid_sentence(Text text) {
  if (text.size() > 1 && text[1] >= 'a' && text[0] >= 'A' && text[0] <= 'Z')
    text[0] = static_cast<char>(text[0] - 'A' + 'a');
  return text;
}

}  // namespace

Json pattern(const char* regex) {
  return {{"type", "string"}, {"pattern", regex}};
}

Json array_of(const Json& items, std::size_t least, std::size_t most) {
  Json schema{{"type", "array"}, {"items", items}};
  if (least > 0) schema["minItems"] = least;
  if (most > 0) schema["maxItems"] = most;
  return schema;
}

Json SchemaOf::operator()(format::Rules) const {
  Json names(sim::invariant_names());
  for (const sim::Rule& rule : sim::test_rules()) names.push_back(rule.name);
  for (const char* rule : sim::kPatternRules) names.push_back(rule);
  const Json of_monitor{{"type", "string"}, {"pattern", sim::kMonitorRulePattern}};
  return array_of({{"anyOf", Json::array({Json{{"enum", names}}, of_monitor})}});
}

Json SchemaOf::by_time(const Json& values) {
  return {{"type", "object"},
          {"patternProperties", {{format::kDuration.pattern, values}, {"^x-", Json::object()}}},
          {"additionalProperties", false}};
}

Json SchemaOf::operator()(format::Counts counts) const {
  MapSchema kinds;
  for (std::size_t i = 0; i < core::kKinds; ++i)
    kinds.add(record_kinds()[i].name, value(record_kinds()[i].meaning, (*this)(format::Whole{counts.least}), "1"));
  Json rules = kinds.schema("");
  rules.erase("description");
  rules["additionalProperties"] = (*this)(format::Whole{counts.least});  // types of message
  return rules;
}

Json value(const Text& about, const Json& rules, const Text& examples) {
  Json schema{{"description", about}};
  schema.update(rules);
  if (!examples.empty()) schema["examples"] = examples_of(examples);
  return schema;
}

Json word(const Text& about, const Json& words) {
  Json schema = value(about, {{"enum", words}});
  schema["examples"] = words;
  return schema;
}

Json list(const Text& about, const Json& items, const Text& examples) {
  return value(about, {{"type", "array"}, {"items", items}}, examples);
}

MapSchema& MapSchema::add(const Text& key, const Json& schema, bool needed) {
  if (!properties_.contains(key)) {
    properties_[key] = schema;
  } else if (schema.contains("properties")) {  // another form of the value: a map
    properties_[key]["anyOf"].push_back(schema);
  } else {  // another kind of item has this key, too
    properties_[key]["description"] =
        properties_[key]["description"].get<Text>() + " " + schema["description"].get<Text>();
  }
  if (needed) required_.push_back(key);
  return *this;
}

MapSchema& MapSchema::one_of(const std::vector<Text>& keys) {
  Json forms = Json::array();
  for (const Text& key : keys) forms.push_back({{"required", {key}}});
  choices_.push_back({{"oneOf", forms}});
  return *this;
}

KeyWriter MapSchema::default_writer() {
  static const sim::Scenario empty;
  return {empty};
}

Text MapSchema::range_of(format::Span span) {
  const bool any = span.least <= core::Duration{1} && span.most == format::Span{}.most;
  return any ? "" : "from " + sim::show(span.least) + " to " + sim::show(span.most);
}

void MapSchema::add_described(const Text& key, const Json& rules, const format::About& about, const Json& standard,
                              const Text& range) {
  const Text shown = *about.standard != '\0' ? about.standard : standard.is_null() ? "" : flow_yaml(standard);
  const Text text = with_notes(about.text, range, shown);
  const bool own = with_.empty() || with_ == key;
  Json schema = value(own ? text : "With " + with_ + ": " + in_mid_sentence(text), rules, about.examples);
  if (rules.contains("enum")) {
    schema["examples"] = rules["enum"];
  } else if (*about.standard == '\0' && !standard.is_null()) {
    Json& examples = schema["examples"];
    if (examples.is_null()) examples = Json::array();
    examples.insert(examples.begin(), standard);
  }
  add(key, schema, about.needed && with_.empty());
}

Json MapSchema::schema(const Text& about) const {
  Json schema{{"description", about}, {"type", "object"}, {"properties", properties_}};
  schema["patternProperties"] = {{"^x-", Json::object()}};
  schema["additionalProperties"] = false;
  if (!required_.empty()) schema["required"] = required_;
  if (!choices_.empty()) schema["allOf"] = choices_;
  return schema;
}

}  // namespace tools
