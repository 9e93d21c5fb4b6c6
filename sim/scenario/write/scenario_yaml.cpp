#include "sim/scenario/write/scenario_yaml.hpp"

#include <algorithm>
#include <sstream>
#include <utility>
#include <variant>

#include "core/base/check.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/format_test.hpp"
#include "sim/scenario/format_workload.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/json/scenario_json_parts.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/text_check.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/write/yaml_text.hpp"
#include "sim/text/json.hpp"

namespace tools {
namespace {

constexpr std::size_t kWidth = 120;

// A scenario with so many nodes and all defaults.
Json standard_scenario(std::size_t nodes) {
  const auto decoded = sim::decode("version: 1\nnodes: " + std::to_string(nodes) + "\n", "");
  core::check(std::holds_alternative<sim::Scenario>(decoded), "a scenario has from one node to ten thousand");
  return scenario_json(std::get<sim::Scenario>(decoded));
}

// Removes the keys that have the same value in `defaults`.
void leave_out(Json& map, const Json& defaults) {
  for (const auto& [key, value] : defaults.items())
    if (map.contains(key) && map[key] == value) map.erase(key);
}

// Just their number, if their names, ids and ranks are those that a number gives.
Json nodes(Json list, const Json& standard, const Json& timing) {
  bool numbered = true;
  for (std::size_t i = 0; i < list.size(); ++i) {
    Json& node = list[i];
    numbered = numbered && node == standard[i];
    leave_out(node, {{"id", standard[i]["id"]}, {"rank", 0}});
    if (!node.contains("timing")) continue;
    leave_out(node["timing"], timing);
    if (node["timing"].empty()) node.erase("timing");
  }
  return numbered ? Json(list.size()) : list;
}

void shorten_load(Json& item, const sim::Scenario& scenario, core::Duration start) {
  sim::SubmitLoad load;
  load.stop = std::max(start, scenario.duration - scenario.expect.settle);
  Json standard = keys_json({}, [&](auto&& key) { sim::format::submit_keys(load, key); });
  standard.erase("submit");  // it makes the item what it is
  leave_out(item, standard);
}

void shorten_test(Json& item, const sim::Scenario& scenario) {
  sim::TestLoad test;
  test.stop = sim::default_stop(scenario);
  Json standard = keys_json({}, [&](auto&& key) { sim::format::test_keys(test, key); });
  standard.erase("test");
  leave_out(item, standard);
}

void shorten_lights(Json& lights, const core::LightsPlan& plan) {
  core::LightsPlan one_crossing;
  one_crossing.intersections = 1;
  leave_out(lights, lights_json({.lamp_drift_ppm = 0, .cars_every = core::Duration::s(1)}, one_crossing));
  if (plan.min_green == std::min(core::LightsPlan{}.min_green, plan.green)) lights.erase("min_green");
}

// Emergency dispatch with all defaults.
Json standard_dispatch(const sim::Scenario& scenario) {
  sim::DispatchLoad load;
  load.stop = std::max(scenario.dispatch->start, scenario.duration - scenario.expect.settle);
  return dispatch_json(load, core::Config{});
}

// scenario_json() writes the loads first.
Json workload(Json list, const sim::Scenario& scenario) {
  for (std::size_t i = 0; i < scenario.workload.size(); ++i)
    shorten_load(list[i], scenario, scenario.workload[i].start);
  for (Json& item : list)
    if (item.contains("test")) shorten_test(item, scenario);
  for (Json& item : list)
    if (item.contains("dispatch")) leave_out(item["dispatch"], standard_dispatch(scenario));
  for (Json& item : list)
    if (item.contains("event")) leave_out(item, {{"after", Json::array()}, {"size", sim::PlannedEvent{}.size}});
  for (Json& item : list)
    if (item.contains("lights")) shorten_lights(item["lights"], scenario.group.apps.of<core::CityPlan>().lights);
  return list;
}

Json faults(Json list, const std::string& duration) {
  for (Json& fault : list) {
    if (fault.contains("every")) leave_out(fault, {{"from", fault["every"]}, {"until", duration}});
    if (fault.contains("when")) leave_out(fault["when"], {{"nth", sim::When{}.nth}});
    leave_out(fault, {{"plus", "0s"}, {"wait", sim::show(sim::RollingRestart{}.wait)}});
    for (const char* key : {"cut", "link"})
      if (fault.contains(key)) leave_out(fault[key], {{"both", false}});
    if (fault.contains("disk")) leave_out(fault["disk"], {{"latency", latency_json(sim::DiskFault{}.latency)}});
  }
  return list;
}

Json without(Json map, const Json& defaults) {
  leave_out(map, defaults);
  return map;
}

// Writes the text part by part and leaves out empty parts.
class YamlWriter {
 public:
  void line(const std::string& text) { (gap_ ? out_ << "\n" : out_) << text << "\n", gap_ = false; }
  void gap() { gap_ = true; }  // before the next line

  void key(const std::string& name, const Json& value) {
    if (!value.empty()) line(name + ": " + flow_yaml(value));
  }
  // On one line, if it fits, else one line for each key.
  void map(const std::string& name, const Json& map) {
    const std::string whole = name + ": " + flow_yaml(map);
    if (whole.size() <= kWidth || !map.is_object()) return key(name, map);
    line(name + ":");
    for (const auto& [inner, value] : map.items()) line("  " + flow_yaml(inner) + ": " + flow_yaml(value));
  }
  // One line for each item.
  void list(const std::string& name, const Json& items, const std::string& indent = "") {
    if (items.empty()) return;
    line(indent + name + ":");
    for (const Json& item : items) line(indent + "  - " + flow_yaml(item));
  }
  [[nodiscard]] std::string text() const { return out_.str(); }

 private:
  std::ostringstream out_;
  bool gap_ = false;
};

// What a tested program has printed may be in a comment, with colours and bytes that are no text.
std::string comment_yaml(const std::string& line) {
  std::string out = "#";
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t length = sim::yaml::utf8_length(std::string_view{line}.substr(at));
    const bool control = static_cast<unsigned char>(line[at]) < ' ' || line[at] == '\x7F';
    if (at == 0) out += ' ';
    out += length == 0 || control ? " " : line.substr(at, length);
    at += std::max<std::size_t>(length, 1);
  }
  return out;
}

void write_head(YamlWriter& text, const sim::Scenario& scenario, const std::string& comment) {
  std::istringstream lines{comment};
  for (std::string line; std::getline(lines, line);) text.line(comment_yaml(line));
  text.line("version: 1");
  if (!scenario.name.empty()) text.line("name: " + sentence_yaml(scenario.name));
  if (!scenario.description.empty()) text.line("description: " + sentence_yaml(scenario.description));
}

void write_nodes(YamlWriter& text, const Json& nodes) {
  const bool fits = ("nodes: " + flow_yaml(nodes)).size() <= kWidth;
  fits ? text.key("nodes", nodes) : text.list("nodes", nodes);
}

void write_program(YamlWriter& text, const std::vector<std::string>& commands) {
  if (commands.size() == 1) return text.line("program: " + sentence_yaml(commands.front()));
  text.list("program", commands);
}

void write_servers(YamlWriter& text, const Json& json) {
  if (const Json server = json.value("server", Json()); server.size() > 1)
    text.list("server", server);
  else if (!server.is_null())
    text.line("server: " + (server.is_string() ? sentence_yaml(server) : "[]"));
  for (const char* key :
       {"tested", "env", "files", "copy", "setup", "after", "restart_after", "localhost", "removal", "here", "observe"})
    text.map(key, json.value(key, Json()));
  if (json.value("program", Json()).is_object()) text.map("program", json["program"]);
}

void write_network(YamlWriter& text, const Json& standard_link, Json links) {
  for (Json& link : links) leave_out(link, {{"both", false}});
  if (standard_link.empty() && links.empty()) return;
  text.line("network:");
  text.key("  default", standard_link);
  text.list("links", links, "  ");
}

void write_expect(YamlWriter& text, Json expect, core::Duration election_timeout) {
  leave_out(expect,
            {{"violations", Json::array()}, {"tolerated", Json::array()}, {"settle", sim::show(election_timeout * 3)}});
  text.line("expect:");
  for (const auto& [key, value] : expect.items()) text.line("  " + key + ": " + flow_yaml(value));
}

void write_what_happens(YamlWriter& text, const sim::Scenario& scenario, const Json& json, const Json& standard) {
  write_network(text, without(json["network"]["default"], standard["network"]["default"]), json["network"]["links"]);
  if (json.contains("disk") && (scenario.disk_latency || scenario.disk_model != sim::DiskModel::posix))
    text.key("disk", without(json["disk"], {{"latency", "0s"}}));
  text.gap();
  text.list("workload", workload(json["workload"], scenario));
  text.gap();
  text.list("messages", json["messages"]);
  text.gap();
  text.list("faults", faults(json["faults"], json["duration"]));
}

}  // namespace

std::string scenario_yaml(const sim::Scenario& scenario, const std::string& comment) {
  const Json json = scenario_json(scenario), standard = standard_scenario(scenario.group.size());
  YamlWriter text;
  write_head(text, scenario, comment);
  if (json["seed"] != standard["seed"]) text.key("seed", json["seed"]);
  if (json.contains("program_seed")) text.key("program_seed", json["program_seed"]);
  if (scenario.steps.empty() && json["duration"] != standard["duration"]) text.key("duration", json["duration"]);
  text.gap();
  write_nodes(text, nodes(json["nodes"], standard["nodes"], json["timing"]));
  text.map("date", json.value("date", Json()));
  write_servers(text, json);
  if (scenario.test) write_program(text, scenario.test->program);
  text.map("threads", without(json.value("threads", Json::object()),
                              keys_json({}, [](auto&& key) { sim::format::thread_keys(sim::ThreadSwitches{}, key); })));
  text.map("group", without(json["group"], standard["group"]));
  text.map("timing", without(json["timing"], standard["timing"]));
  text.gap();
  if (scenario.steps.empty())
    write_what_happens(text, scenario, json, standard);
  else
    text.list("steps", json["steps"]);
  text.gap();
  write_expect(text, json["expect"], scenario.group.timing.election_timeout);
  return text.text();
}

}  // namespace tools
