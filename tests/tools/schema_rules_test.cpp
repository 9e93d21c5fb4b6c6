// Decoder, writer and schema take the same forms of values: what the decoder takes and what the writer writes keeps the
// rules of the schema.
#include <algorithm>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>

#include "core/base/rng.hpp"
#include "core/json/json.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/scenario/yaml_tree.hpp"
#include "sim/search/random/swarm.hpp"
#include "tools/runs/schema/schema.hpp"

namespace {

using core::Json;

const Json& schema() {
  static const Json schema = Json::parse(tools::scenario_schema());
  return schema;
}

bool has_type(const Json& value, const std::string& type) {
  if (type == "integer") return value.is_number_integer();
  if (type == "array") return value.is_array();
  return value.type_name() == type;
}

bool matches(const std::string& text, const std::string& pattern) {
  static std::map<std::string, std::regex> known;
  return std::regex_search(text, known.try_emplace(pattern, pattern).first->second);
}

bool keeps(const Json& value, const Json& rules);

bool keys_keep(const Json& map, const Json& rules) {
  const Json required = rules.value("required", Json::array()), names = rules.value("properties", Json::object()),
             patterns = rules.value("patternProperties", Json::object());
  if (std::any_of(required.begin(), required.end(), [&](const Json& key) { return !map.contains(key.text()); }))
    return false;
  for (const auto& [key, value] : map.items()) {
    bool kept = keeps(value, names.value(key, rules.value("additionalProperties", Json(true))));
    for (const auto& [pattern, other] : patterns.items())
      if (matches(key, pattern)) kept = keeps(value, other);
    if (!kept) return false;
  }
  return true;
}

// Whether a value keeps the rules of JSON Schema that ours has.
bool keeps(const Json& value, const Json& rules) {
  if (rules.is_boolean()) return rules.get<bool>();
  if (rules.contains("$ref")) return keeps(value, schema().at_pointer(rules["$ref"].text().substr(1)));
  const auto kept = [&](const char* key) {
    const Json& forms = rules[key];
    return std::count_if(forms.begin(), forms.end(), [&](const Json& form) { return keeps(value, form); });
  };
  if (rules.contains("anyOf") && kept("anyOf") == 0) return false;
  if (rules.contains("oneOf") && kept("oneOf") != 1) return false;
  if (rules.contains("else") && !keeps(value, rules["if"]) && !keeps(value, rules["else"])) return false;
  if (rules.contains("allOf") && kept("allOf") != static_cast<std::ptrdiff_t>(rules["allOf"].size())) return false;
  if (rules.contains("const") && value != rules["const"]) return false;
  if (rules.contains("enum") && std::count(rules["enum"].begin(), rules["enum"].end(), value) == 0) return false;
  if (rules.contains("type")) {
    const Json types = rules["type"].is_array() ? rules["type"] : Json::array({rules["type"]});
    if (std::none_of(types.begin(), types.end(), [&](const Json& type) { return has_type(value, type); })) return false;
  }
  if (rules.contains("minimum") && value < rules["minimum"]) return false;
  if (rules.contains("maximum") && value > rules["maximum"]) return false;
  if (rules.contains("pattern") && !matches(value.get<std::string>(), rules["pattern"])) return false;
  if (value.is_object()) return keys_keep(value, rules);
  if (!value.is_array()) return true;
  if (value.size() < rules.value("minItems", 0U) || value.size() > rules.value("maxItems", SIZE_MAX)) return false;
  return !rules.contains("items") ||
         std::all_of(value.begin(), value.end(), [&](const Json& item) { return keeps(item, rules["items"]); });
}

// What an editor sees: without quotes, numbers and truth values are no texts.
Json json_of(const sim::yaml::Node& node) {
  if (node.kind == sim::yaml::Node::Kind::null) return {};
  if (node.scalar()) {
    const Json plain = node.plain ? Json::parse_or_discard(node.text) : Json(node.text);
    return plain.is_discarded() ? Json(node.text) : plain;
  }
  Json json = node.map() ? Json::object() : Json::array();
  for (std::size_t i = 0; i < node.items.size(); ++i)
    (node.map() ? json[node.keys[i].text] : json[i]) = json_of(node.items[i]);
  return json;
}

Json json_of(const std::string& yaml) {
  return json_of(std::get<sim::yaml::Node>(sim::yaml::parse(yaml)));
}

std::vector<Json> shipped_scenarios() {
  std::vector<Json> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator{SOURCE_DIR "/scenarios"}) {
    if (entry.path().extension() != ".yaml") continue;
    std::ostringstream text;
    text << std::ifstream{entry.path()}.rdbuf();
    files.push_back(json_of(text.str()));
  }
  std::sort(files.begin(), files.end());  // a folder has no order
  return files;
}

using Values = std::map<std::string, std::vector<Json>>;  // by the key that has them

void collect(const Json& json, Values& values) {
  if (!json.is_structured()) return;
  for (const auto& [key, value] : json.items()) {
    if (json.is_object()) values[key].push_back(value);
    collect(value, values);
  }
}

const Json& one_of(const std::vector<Json>& list, core::Rng& rng) {
  return list[static_cast<std::size_t>(rng.below(list.size()))];
}

// Some key at any depth gets a value that it has elsewhere or, now and then, one of another key.
void vary(Json& json, const Values& values, core::Rng& rng) {
  if (!json.is_structured() || json.empty()) return;
  auto child = json.begin();
  std::advance(child, rng.below(json.size()));
  if (child->is_structured() && rng.below(4) > 0) return vary(*child, values, rng);
  if (!json.is_object()) return;
  auto from = rng.below(4) > 0 ? values.find(json.items()[child.index].key) : values.begin();
  if (from == values.begin()) std::advance(from, rng.below(values.size()));
  const Json& value = one_of(from->second, rng);
  // The decoder takes a number as a name or a description, too. Nobody means that, so the schema does not.
  const auto own = values.find(json.items()[child.index].key);
  const bool was_text = child->is_structured() && own != values.end() &&
                        std::ranges::any_of(own->second, [](const Json& one) { return one.is_string(); });
  if (!(child->is_string() || was_text) || value.is_structured() || value.is_string()) *child = value;
}

}  // namespace

TEST_CASE("shipped scenarios keep the rules of the schema") {
  const std::vector<Json> files = shipped_scenarios();
  CHECK(files.size() > 60);
  for (const Json& file : files) {
    CAPTURE(file.value("name", ""));
    CHECK(keeps(file, schema()));
  }
}

TEST_CASE("random scenarios keep the rules of the schema, as YAML and as JSON", "[long]") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    const sim::Scenario scenario = sim::swarm(seed);
    CHECK(keeps(json_of(tools::scenario_yaml(scenario)), schema()));
    CHECK(keeps(tools::scenario_json(scenario), schema()));
  }
}

TEST_CASE("what the decoder takes, the schema takes, and the writer writes again", "[long]") {
  const std::vector<Json> files = shipped_scenarios();
  Values values;
  for (const Json& file : files) collect(file, values);
  core::Rng rng(1);
  int taken = 0;
  for (int i = 0; i < 1'000; ++i) {
    Json file = one_of(files, rng);
    vary(file, values, rng), vary(file, values, rng);
    const auto decoded = sim::decode(file.dump(), "f");
    if (!std::holds_alternative<sim::Scenario>(decoded)) continue;
    CAPTURE(file.dump());
    CHECK(keeps(file, schema()));
    const std::string text = tools::scenario_yaml(std::get<sim::Scenario>(decoded));
    CAPTURE(text);
    CHECK(keeps(json_of(text), schema()));
    const auto again = sim::decode(text, "f");
    REQUIRE(std::holds_alternative<sim::Scenario>(again));
    CHECK(tools::scenario_yaml(std::get<sim::Scenario>(again)) == text);
    ++taken;
  }
  CHECK(taken > 200);
}

TEST_CASE("decoder and schema allow the same keys to have no value") {
  std::size_t allowed = 0;
  for (const std::string section : {"", "network", "observe", "expect", "group", "timing"}) {
    const Json& map = section.empty() ? schema() : schema()["properties"][section];
    for (const auto& property : map["properties"].items()) {
      Json file{{"version", 1}, {"nodes", 3}};
      if (section == "observe") file["server"] = "./server";
      (section.empty() ? file : file[section])[property.key] = Json();
      CAPTURE(file.dump());
      const bool is_taken = std::holds_alternative<sim::Scenario>(sim::decode(file.dump(), "f"));
      CHECK(keeps(file, schema()) == is_taken);
      if (is_taken) ++allowed;
    }
  }
  CHECK(allowed > 20);
}

TEST_CASE("neither decoder nor schema takes a wrong form") {
  for (const char* fault :
       {"at: 1s", "crash: n1", "at: 1s, crsh: n1", "at: 1s, crash: n1, pause: n2", "at: 1s, every: 1s, crash: n1",
        "at: 1s, crash: []", "at: 1s, crash: {node: n1}", "at: 1s, partition: n1", "at: 1s, partition: []",
        "at: 1s, partition: {shape: round}", "at: 1s, cut: {from: n1}", "at: 1s, clock: n1", "at: 1s, heal: n1"}) {
    CAPTURE(fault);
    const std::string text = "version: 1\nnodes: 3\nfaults: [{" + std::string{fault} + "}]\n";
    CHECK(std::holds_alternative<std::vector<sim::Problem>>(sim::decode(text, "f")));
    CHECK(!keeps(json_of(text), schema()));
  }
}
