#include "tools/runs/schema/reference.hpp"

#include <map>

#include "sim/base/text/json.hpp"
#include "sim/base/text/words.hpp"
#include "sim/judge/verdict/exemptions.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/invariants.hpp"
#include "tools/runs/schema/fault_reference.hpp"
#include "tools/runs/schema/schema.hpp"

namespace tools {
namespace {

std::string in_code(const Json& value) {
  return "`" + (value.is_string() ? value.get<std::string>() : value.dump()) + "`";
}

// "`phi`, `fixed`"; of many words the first ones.
std::string one_of(const Json& words) {
  constexpr std::size_t most = 12, shown = 3;
  std::string text;
  const std::size_t count = words.size() <= most ? words.size() : shown;
  for (std::size_t i = 0; i < count; ++i) text += (i == 0 ? "" : ", ") + in_code(words[i]);
  return count == words.size() ? text : text + " and so on";
}

std::string form_named(const std::string& pattern) {
  namespace format = sim::format;
  const std::map<std::string, std::string> names{
      {format::kDuration.pattern, "duration"},   {format::kJump.pattern, "duration, also negative"},
      {format::kRate.pattern, "rate"},           {format::kDrift.pattern, "share, also negative"},
      {format::kShare.pattern, "share"},         {format::kBandwidth.pattern, "bandwidth"},
      {format::kOperation.pattern, "operation"}, {format::Bytes::kPattern, "size"}};
  const auto name = names.find(pattern);
  return name == names.end() ? "text" : name->second;
}

std::string whole_number(const Json& schema) {
  if (!schema.contains("minimum")) return "whole number, also negative";
  const std::string least = schema["minimum"].dump();
  const bool bounded = schema.contains("maximum") && schema["maximum"] != UINT64_MAX;
  return "whole number " + (bounded ? least + " to " + schema["maximum"].dump() : "from " + least);
}

// "names", "durations"; others have no plural.
std::string in_plural(const std::string& value) {
  return value == "name" || value == "duration" ? value + "s" : value;
}

std::string value_in_words(const Json& schema) {
  if (schema.contains("$ref")) return schema["$ref"].get<std::string>().substr(std::string("#/definitions/").size());
  if (schema.contains("enum")) return one_of(schema["enum"]);
  if (schema.contains("const")) return in_code(schema["const"]);
  if (schema.contains("pattern")) return form_named(schema["pattern"]);
  if (schema.contains("anyOf")) {
    std::string text;
    for (const Json& form : schema["anyOf"]) text += (text.empty() ? "" : " or ") + value_in_words(form);
    return text;
  }
  if (schema["type"].is_array()) return schema.contains("properties") ? "names or keys" : "name";
  if (const Json each = schema.value("additionalProperties", Json()); each.is_object())
    return each["type"] == "array"     ? "paths, each with a list"
           : each["type"] == "object"  ? "names, each with keys"
           : each["type"] == "integer" ? "names, each with a number"
                                       : "names, each with a text";
  if (schema["type"] == "object" && !schema.contains("properties"))
    return schema.contains("patternProperties") ? "times, each with a value" : "keys as in JSON";
  const std::map<std::string, std::string> types{
      {"object", "keys"}, {"boolean", "`true`, `false`"}, {"string", "text"}};
  if (schema["type"] == "array") return "list of " + in_plural(value_in_words(schema["items"]));
  if (schema["type"] == "integer") return whole_number(schema);
  return schema["type"] == "number" ? "number up to " + schema["maximum"].dump() : types.at(schema["type"]);
}

// In a table of Markdown, a bar ends the cell even inside code.
std::string meaning_in_cell(const Json& schema) {
  return sim::replaced(schema["description"].get<std::string>(), "|", "\\|");
}

// A map that also takes other names, as `expect.at_least` does, only suggests its keys. It gets no table.
bool has_fixed_keys(const Json& schema) {
  return schema.contains("properties") && !schema.value("additionalProperties", Json()).is_object();
}

class Reference {
 public:
  // The map at `path`, then the maps in it.
  void add(const std::string& path, const Json& map) {
    const auto [first, fresh] = seen_.try_emplace(keys_of(map), path);
    text_ += "\n#### " + (path.empty() ? "The file" : "`" + path + "`") + "\n\n" +
             map["description"].get<std::string>() + "\n";
    if (!fresh) {
      text_ += "The keys are those of `" + first->second + "`.\n";
      return;
    }
    text_ += "\n| key | value | meaning |\n| --- | --- | --- |\n";
    for (const auto& [key, schema] : map["properties"].items())
      text_ += "| `" + key + "` | " + value_in_words(schema) + " | " + meaning_in_cell(schema) + " |\n";
    for (const bool in_lists : {false, true})
      for (const auto& [key, schema] : map["properties"].items())
        if (schema.contains("properties") != in_lists) add_maps_in(path.empty() ? key : path + "." + key, schema);
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  // With their meanings. Ranges may differ.
  static std::string keys_of(const Json& map) {
    std::string keys;
    for (const auto& [key, schema] : map["properties"].items()) keys += key + schema["description"].dump();
    return keys;
  }
  void add_maps_in(const std::string& path, const Json& schema) {
    if (has_fixed_keys(schema)) add(path, schema);
    if (schema.contains("items")) add_maps_in(path, schema["items"]);
    if (schema.contains("anyOf"))
      for (const Json& form : schema["anyOf"]) add_maps_in(path, form);
  }

  std::string text_;
  std::map<std::string, std::string> seen_;  // the path of each map, by keys_of()
};

constexpr const char* kAboutExemptions = R"(
### Exemptions

`progress`, `liveness` and `bully` have deadlines. An exemption stops the clock of a deadline for a bounded time.
[The judge's README](../../sim/judge/README.md#exemptions) has the exact conditions and bounds.

| exemption | when |
| --- | --- |
)";

constexpr const char* kFaultExamples = R"(### Faults by example

```yaml
version: 1
nodes: 5
faults:
  - {at: 2s, crash: leader, for: 2s}
  - {at: 5s, power_off: n1}
  - {at: 7s, restart: crashed}
  - {at: 9s, pause: n2, until: 11s}
  - {every: 4s, from: 12s, until: 16s, isolate: random(2), for: 1s}
  - {at: 18s, partition: n1 n2 | n3 n4 n5, for: 2s}
  - {at: 21s, partition: bridge, for: 2s}
  - {at: 24s, cut: {from: n1, to: n2}, for: 2s}
  - {at: 27s, link: {loss: 30%, latency: 10ms..50ms}}
  - {at: 28s, clock: {node: n3, drift: 200ppm, step: -5s}}
  - {at: 29s, disk: {node: n4, fault: slow, latency: 50ms}}
  - {when: {kind: suspect}, liar: n1, for: 1s}
  - {at: 31s, heal: all}
  - {at: 32s, rolling_restart: [n1, n2], for: 1s, wait: 2s}
  - {at: 39s, remove: n5}
  - {at: 42s, calm: all}
```

)";

constexpr const char* kValues = R"(| value | written as |
| --- | --- |
| duration | `60s`, `1.5ms`, `1m30s`; units `ns us ms s m h`, also as `µs`, `sec`, `min` or `hours` |
| share | `1%`, `200ppm` (parts per million) |
| rate | `20/s`, `1200/m`, `1/130ms` |
| bandwidth | `10Mbit` a second; units `bit kbit Mbit Gbit`, also as `Mbps` or `Mbit/s` |
| size | `10kB`; units `B kB KiB MB MiB` |
| latency | `5ms`; `1ms..10ms`, uniform; or one of the distributions below |
| nodes | a name, a word, or a list of these |
)";

}  // namespace

std::string scenario_reference() {
  const Json schema = strict_scenario_schema();
  Reference keys;
  keys.add("", schema);
  keys.add("latency", schema["definitions"]["latency"]["anyOf"][1]);
  const std::string words = schema["definitions"]["nodes"]["anyOf"][0]["description"];
  std::string text = kFaultExamples + fault_reference() + ("### Values\n\n" + std::string(kValues)) + "\n" + words +
                     "\n\n### Keys\n" + keys.text();
  text += "\n### Invariants\n\n| invariant | what holds |\n| --- | --- |\n";
  const auto add_row = [&](std::string_view name, std::string_view meaning) {
    text += "| `" + std::string{name} + "` | " + std::string{meaning} + " |\n";
  };
  for (const sim::Rule& rule : sim::kInvariantRules) add_row(rule.name, rule.meaning);
  text += kAboutExemptions;
  for (const sim::ExemptionRule& rule : sim::kExemptionRules) add_row(rule.name, rule.when);
  text +=
      "\n### Rules of tests\n\n`violations` and `tolerated` can name them, too.\n\n| rule | what holds |\n| --- | --- "
      "|\n";
  for (const sim::Rule& rule : sim::test_rules()) add_row(rule.name, rule.meaning);
  return text;
}

}  // namespace tools
