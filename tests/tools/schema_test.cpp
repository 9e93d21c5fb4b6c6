// The schema that editors use and the decoder take the same keys, and the schema's examples are right.
#include "tools/runs/schema/schema.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <set>

#include "core/json/json.hpp"
#include "sim/scenario/decode.hpp"

namespace {

using core::Json;

// A map of the format: where the schema describes it, and a scenario in which $ stands for the map.
struct Place {
  std::string pointer;
  std::string scenario;
};

std::string around(const std::string& rest) {
  return R"({"version": 1, "nodes": 5, )" + rest + "}";
}

std::vector<Place> places() {
  const std::string links = "/properties/network/properties/", fault = "/properties/faults/items";
  const std::string dispatch = "/properties/workload/items/properties/dispatch";
  return {
      {"", "$"},
      {"/properties/nodes/anyOf/1/items", R"({"version": 1, "nodes": [$, {"name": "other"}]})"},
      {"/properties/group", around(R"("group": $)")},
      {"/properties/timing", around(R"("timing": $)")},
      {"/properties/threads", around(R"("threads": $)")},
      {"/properties/network", around(R"("network": $)")},
      {links + "default", around(R"("network": {"default": $})")},
      {"/definitions/latency/anyOf/1", around(R"("network": {"default": {"latency": $}})")},
      {links + "links/items", around(R"("network": {"links": [$]})")},
      {"/properties/workload/items", around(R"("workload": [$])")},
      {"/properties/workload/items/properties/lights", around(R"("workload": [{"lights": $}])")},
      {dispatch, around(R"("workload": [{"dispatch": $}])")},
      {dispatch + "/properties/away/items", around(R"("workload": [{"dispatch": {"away": [$]}}])")},
      {"/properties/messages/items",
       around(R"("workload": [{"event": "b", "from": "n1", "at": "1s"}], "messages": [$])")},
      {"/properties/steps/items", R"({"version": 1, "nodes": 4, "steps": [$]})"},
      {fault, around(R"("faults": [$])")},
      {fault + "/properties/when", around(R"("faults": [{"crash": "n1", "when": $}])")},
      {fault + "/properties/partition/anyOf/2", around(R"("faults": [{"at": "1s", "partition": $}])")},
      {fault + "/properties/cut", around(R"("faults": [{"at": "1s", "cut": $}])")},
      {fault + "/properties/link", around(R"("faults": [{"at": "1s", "link": $}])")},
      {fault + "/properties/clock", around(R"("faults": [{"at": "1s", "clock": $}])")},
      {fault + "/properties/disk", around(R"("faults": [{"at": "1s", "disk": $}])")},
      {"/properties/disk", around(R"("disk": $)")},
      {"/properties/expect", around(R"("expect": $)")},
      {"/properties/expect/properties/at_least", around(R"("expect": {"at_least": $})")},
      {"/properties/expect/properties/at_most", around(R"("expect": {"at_most": $})")},
  };
}

// What must stand beside `key` in the map at `pointer`, so that the map is complete.
Json companions(const std::string& pointer, const std::string& key) {
  if (pointer.empty()) {
    Json file{{"version", 1}, {"nodes", key == "steps" ? 3 : 5}};
    if (key == "program") file["workload"] = {{{"test", "echo"}}};
    if (key == "after") file["server"] = "./server";
    return file;
  }
  if (pointer.ends_with("/nodes/anyOf/1/items"))
    return key == "after" ? Json{{"name", "n1"}, {"server", "./server"}} : Json{{"name", "a"}};
  if (pointer.ends_with("/links/items") || pointer.ends_with("/link"))
    return {{"from", "n4"}, {"to", "n5"}, {"loss", "1%"}};
  if (pointer.ends_with("/cut")) return {{"from", "n4"}, {"to", "n5"}};
  if (pointer.ends_with("/workload/items")) {
    if (key == "event") return {{"from", "n1"}, {"at", "1s"}};
    if (key == "after" || key == "kv" || key == "client" || key == "number")
      return {{"event", "e"}, {"from", "n1"}, {"at", "1s"}};
    if (key == "request") return {{"to", "n1"}, {"at", "1s"}};
    if (key == "to") return {{"request", {{"type", "read"}}}, {"at", "1s"}};
    if (key == "join" || key == "leave") return {{"at", "1s"}};
    if (key == "stop_writes") return {{"test", "g-set"}};
    if (key == "lights" || key == "dispatch" || key == "test") return Json::object();
    for (const char* of_test : {"rate", "rate_at", "concurrency", "burst", "topology", "availability",
                                "consistency_models", "key_count", "max_txn_length", "max_writes_per_key",
                                "until_answered"})
      if (key == of_test) return {{"test", "echo"}};
    return key == "at" ? Json{{"leave", "n1"}} : Json{{"submit", "1/s"}};
  }
  if (pointer.ends_with("/away/items")) {
    Json away{{"who", "car1"}, {"at", "1s"}, {"for", "1s"}};
    away.erase(key);
    return away;
  }
  if (pointer.ends_with("/lights")) return {{"plan", "demand"}};
  if (pointer.ends_with("/messages/items")) {
    Json message{{"from", "n3"}, {"to", "n4"}, {"type", "ORDER"}};
    if (key != "drop" && key != "at" && key != "copy") message["at"] = "1s";
    return message;
  }
  if (pointer.ends_with("/steps/items")) {
    if (key == "fire" || key == "suspect") return {{"node", "n4"}};
    if (key == "node") return {{"fire", "claim"}};
    if (key == "deliver" || key == "lose" || key == "duplicate") return {{"from", "n4"}};
    if (key == "from" || key == "what") return {{"deliver", "n2"}, {"from", "n4"}};
    return key == "crash_after" ? Json{{"submit", "n1"}} : Json::object();
  }
  if (pointer.ends_with("/clock")) return {{"node", "n1"}, {"drift", "1ppm"}};
  if (key == "once") return {{"node", "n1"}, {"fault", "io_error"}};
  if (key == "bytes") return {{"kind", "send"}};
  if (pointer.ends_with("/items/properties/disk"))
    return {{"node", "n1"}, {"fault", key == "latency" ? "slow" : "flip_bit"}};
  if (pointer.ends_with("/when") && key == "log") return Json::object();
  if (pointer.ends_with("/when") && (key == "call" || key == "file")) return {{"call", "write"}};
  if (pointer.ends_with("/when")) return {{"kind", key == "type" ? "deliver" : "ack"}};
  if (!pointer.ends_with("/faults/items")) return Json::object();
  if (key == "at" || key == "every" || key == "when") return {{"crash", "n1"}};
  if (key == "from" || key == "until") return {{"every", "1s"}, {"crash", "n1"}};
  if (key == "plus") return {{"when", {{"kind", "ack"}}}, {"crash", "n1"}};
  if (key == "for") return {{"at", "1s"}, {"crash", "n1"}};
  if (key == "rolling_restart") return {{"at", "1s"}, {"for", "1s"}};
  if (key == "wait" || key == "by") return {{"at", "1s"}, {"for", "1s"}, {"rolling_restart", "all"}};
  return {{"at", "1s"}};
}

std::string problems_of(const Place& place, const std::string& map) {
  std::string text = place.scenario;
  const bool needs_test = place.pointer.ends_with("/workload/items") && map.find("\"request\"") != std::string::npos;
  text.replace(text.find('$'), 1, (needs_test ? R"({"test": "echo"}, )" : "") + map);
  for (const char* of_servers :
       {"env",     "files",  "localhost", "removal",       "here",   "date",     "program_seed",
        "command", "server", "call",      "file",          "offset", "once",     "bytes",
        "log",     "copy",   "setup",     "restart_after", "tested"}) {
    if (map.find('"' + std::string{of_servers} + "\":") == std::string::npos ||
        place.pointer.ends_with("/messages/items"))
      continue;
    Json file = Json::parse(text);
    if (!file.contains("server")) file["server"] = "./server";
    text = file.dump();
  }
  if (map.find("\"available_within\":") != std::string::npos || place.pointer == "/properties/threads") {
    Json file = Json::parse(text);
    file["workload"] = {{{"test", "echo"}}};
    text = file.dump();
  }
  const auto result = sim::decode(text, "f");
  std::string list;
  if (const auto* found = std::get_if<std::vector<sim::Problem>>(&result)) {
    for (const sim::Problem& problem : *found) list += problem.message + "\n";
  }
  return list;
}

// The keys that the decoder knows in a place, from its answer to one that nobody knows.
std::set<std::string> keys_of_decoder(const Place& place) {
  const std::string answer = problems_of(place, R"({"zzzzzzzzzzzz": 1})");
  const std::string mark = "; known: ";
  const std::size_t begin = answer.find(mark, answer.find("'zzzzzzzzzzzz'"));
  REQUIRE(begin != std::string::npos);
  std::string list = answer.substr(begin + mark.size(), answer.find('\n', begin) - begin - mark.size()) + ", ";
  std::set<std::string> keys;
  for (std::size_t end = 0; (end = list.find(", ")) != std::string::npos; list.erase(0, end + 2)) {
    keys.insert(list.substr(0, end));
  }
  return keys;
}

// Whether the decoder takes this number for this key.
bool takes(const Place& place, const std::string& key, std::uint64_t number) {
  Json map = companions(place.pointer, key);
  map[key] = number;
  return problems_of(place, map.dump()).empty();
}

// `at_least` and `at_most`, beside the kinds of record. Programs choose their own types.
bool takes_types_of_message(const Json& map) {
  return map["properties"].contains("suspect") && map["properties"].contains("deliver") &&
         map["additionalProperties"].is_object();
}

// Calls `use` with the schema of every map below `schema`.
void each_map(const Json& schema, const auto& use) {
  if (schema.is_object() && schema.contains("properties") && schema["properties"].is_object()) use(schema);
  if (!schema.is_structured()) return;
  for (const auto& below : schema) each_map(below, use);
}

}  // namespace

TEST_CASE("schema and decoder take the same keys") {
  const Json schema = Json::parse(tools::scenario_schema());
  for (const Place& place : places()) {
    CAPTURE(place.pointer);
    if (takes_types_of_message(schema.at_pointer(place.pointer))) continue;  // the next test tries each of its keys
    std::set<std::string> keys;
    for (const auto& property : schema.at_pointer(place.pointer).at("properties").items()) {
      keys.insert(property.key);
    }
    CHECK(keys == keys_of_decoder(place));
  }
}

TEST_CASE("schema and decoder have the same ranges of whole numbers") {
  const Json schema = Json::parse(tools::scenario_schema());
  std::size_t ranges = 0;
  for (const Place& place : places()) {
    for (const auto& [key, rules] : schema.at_pointer(place.pointer).at("properties").items()) {
      if (!rules.contains("minimum")) continue;
      CAPTURE(place.pointer, key, rules.dump());
      const auto least = rules["minimum"].get<std::uint64_t>(), most = rules["maximum"].get<std::uint64_t>();
      CHECK(takes(place, key, least));
      CHECK(takes(place, key, most));
      CHECK((least == 0 || !takes(place, key, least - 1)));
      CHECK((most == UINT64_MAX || !takes(place, key, most + 1)));
      ++ranges;
    }
  }
  CHECK(ranges > 30);
}

TEST_CASE("every example of the schema is right") {
  const Json schema = Json::parse(tools::scenario_schema());
  const Place of_programs{"/properties/expect",
                          around(R"("program": "./p", "workload": [{"test": "echo"}], "expect": $)")};
  std::size_t examples = 0;
  for (const Place& place : places()) {
    for (const auto& property : schema.at_pointer(place.pointer).at("properties").items()) {
      for (const Json& example : property.value.value("examples", Json::array())) {
        Json map = companions(place.pointer, property.key);
        map[property.key] = example;
        CAPTURE(place.pointer, map.dump());
        const bool needs_programs = property.key == "judged" || property.key == "overtime";
        CHECK(problems_of(needs_programs ? of_programs : place, map.dump()).empty());
        ++examples;
      }
    }
  }
  CHECK(examples > 150);
}

TEST_CASE("every map of the schema explains its keys, and takes no others but x- ones") {
  const Json schema = Json::parse(tools::scenario_schema());
  CHECK(schema["$schema"] == "http://json-schema.org/draft-07/schema#");
  std::size_t maps = 0;
  each_map(schema, [&](const Json& map) {
    ++maps;
    CHECK((map["additionalProperties"] == false || takes_types_of_message(map)));
    CHECK(map["patternProperties"].contains("^x-"));
    for (const auto& property : map["properties"].items()) {
      CAPTURE(property.key);
      CHECK(property.value.value("description", "").size() > 5);
    }
  });
  CHECK(maps >= places().size());
}
