#include "tools/runs/statistics/scenario_settings.hpp"

#include <algorithm>

#include "sim/scenario/default_clients.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/load_end.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/units.hpp"
#include "sim/scenario/write/yaml_text.hpp"

namespace tools {
namespace {

using Keys = std::vector<std::string_view>;

// A part of a scenario, as it is written with and without its defaults.
struct WrittenPart {
  const Json &whole, &given;

  // Empty if it is not there.
  WrittenPart operator[](std::string_view key) const { return {field(whole, key), field(given, key)}; }
  [[nodiscard]] WrittenPart item(std::size_t index) const { return {whole[index], given[index]}; }

  // Of its defaults, only the `notable` ones are worth saying.
  [[nodiscard]] SettingsLine settings(const Keys& notable = {}) const {
    SettingsLine line;
    for (const auto& [key, value] : whole.items()) {
      const bool is_default = !given.contains(key);
      line.push_back({key, flow_yaml(value), is_default, is_default && std::ranges::count(notable, key) == 0});
    }
    return line;
  }

 private:
  static const Json& field(const Json& map, std::string_view key) {
    static const Json kEmpty = Json::object();
    return map.contains(key) ? map[key] : kEmpty;
  }
};

void add_all(SettingsLine& line, const SettingsLine& more, const std::string& prefix = "") {
  for (const Setting& setting : more) {
    line.push_back(setting);
    line.back().key.insert(0, prefix);
  }
}

void add_count(std::vector<SettingsLine>& lines, const std::string& key, std::size_t count) {
  if (count > 0) lines.push_back({{key, std::to_string(count)}});
}

void mark_default(SettingsLine& line, std::string_view key, const std::string& usual) {
  const auto setting = std::ranges::find(line, key, &Setting::key);
  if (setting != line.end()) setting->is_default = setting->value == usual;
}

// The files in a command have their absolute paths by now, which differ between machines.
std::string without_folders(std::string command) {
  for (std::size_t at = 1; (at = command.find('/', at)) != std::string::npos;) {
    const std::size_t end = std::min(command.find_first_of(" '\"", at), command.size());
    const bool begins_word = std::string_view{" '\""}.find(command[at - 1]) != std::string_view::npos;
    if (begins_word) command.erase(at, command.rfind('/', end) + 1 - at);
    ++at;
  }
  return command;
}

// Programs and servers have their own.
bool has_built_in_rules(const sim::Scenario& scenario) {
  return sim::node_traits(scenario).use_simulated_disk;
}

std::vector<SettingsLine> node_settings(const sim::Scenario& scenario, const WrittenPart& file) {
  SettingsLine line{{"count", std::to_string(scenario.group.size())}};
  const bool is_built_in = has_built_in_rules(scenario);
  add_all(line, file["group"].settings(is_built_in ? Keys{"quorum", "takeover", "storage"} : Keys{}));
  add_all(line, file["disk"].settings(is_built_in ? Keys{"latency"} : Keys{}), "disk.");
  std::vector<SettingsLine> lines{line};
  for (const char* key : {"server", "program"})
    if (file.whole.contains(key)) lines.push_back({{key, without_folders(flow_yaml(file.whole[key]))}});
  return lines;
}

std::vector<SettingsLine> network_settings(const WrittenPart& network) {
  std::vector<SettingsLine> lines{network["default"].settings({"latency", "loss", "bandwidth"})};
  if (network.whole.contains("transport")) lines[0].push_back({"transport", flow_yaml(network.whole["transport"])});
  const WrittenPart links = network["links"];
  for (std::size_t i = 0; i < links.whole.size(); ++i) lines.push_back(links.item(i).settings());
  return lines;
}

// Those of the failure detector, then the others.
std::vector<SettingsLine> timer_settings(const sim::Scenario& scenario, const WrittenPart& timing) {
  Keys notable{"heartbeat_interval", "answer_timeout", "election_timeout", "retransmit"};
  if (scenario.group.timing.detector == core::DetectorKind::phi)
    notable.insert(notable.end(), {"phi_threshold", "phi_acceptable_pause"});
  else
    notable.emplace_back("fixed_timeout");
  const SettingsLine all = timing.settings(has_built_in_rules(scenario) ? notable : Keys{});
  const auto others = std::ranges::find(all, "answer_timeout", &Setting::key);
  std::vector<SettingsLine> lines{{all.begin(), others}, {others, all.end()}};
  add_count(lines, "nodes with their own timers", scenario.own_settings.size());
  return lines;
}

std::vector<SettingsLine> load_settings(const sim::Scenario& scenario, const WrittenPart& workload) {
  const sim::LoadEnd end = sim::default_load_end(scenario);
  std::vector<SettingsLine> lines;
  for (std::size_t i = 0; i < workload.whole.size(); ++i) {
    const WrittenPart item = workload.item(i);
    if (item.whole.contains("submit")) {
      const sim::SubmitLoad& load = scenario.workload.at(i);
      lines.push_back(item.settings({"from", "start", "size"}));
      mark_default(lines.back(), "clients", std::to_string(sim::default_clients(load, scenario)));
      mark_default(lines.back(), "stop", sim::show(end.stop(load.start)));
    } else if (item.whole.contains("dispatch")) {
      add_all(lines.emplace_back(), item["dispatch"].settings({"crash_every"}));
      lines.back().insert(lines.back().begin(), {"dispatch", ""});
      mark_default(lines.back(), "stop", sim::show(end.stop(scenario.dispatch->start)));
    } else if (item.whole.contains("lights")) {
      add_all(lines.emplace_back(), item["lights"].settings({"intersections", "green"}));
      lines.back().insert(lines.back().begin(), {"lights", ""});
    } else if (!item.whole.contains("event") && !item.whole.contains("request")) {
      lines.push_back(item.settings(scenario.events.empty() ? Keys{"rate", "start", "stop"} : Keys{}));
    }
  }
  add_count(lines, scenario.test ? "single requests" : "single events", scenario.events.size());
  return lines;
}

std::vector<SettingsLine> fault_settings(const sim::Scenario& scenario, const WrittenPart& faults) {
  std::vector<SettingsLine> lines;
  for (const Json& fault : faults.given) lines.push_back(WrittenPart{fault, fault}.settings());
  add_count(lines, "scripted messages", scenario.messages.size());
  add_count(lines, "scripted steps", scenario.steps.size());
  return lines;
}

}  // namespace

std::vector<SettingsTopic> settings_of(const sim::Scenario& scenario, const Setting& seeds) {
  const Json whole = scenario_json(scenario), given = scenario_json_without_defaults(scenario);
  const WrittenPart file{whole, given};
  SettingsLine runs{seeds};
  if (whole.contains("duration"))
    runs.push_back({"duration", flow_yaml(whole["duration"]), !given.contains("duration")});
  return {{"nodes", node_settings(scenario, file)},
          {"network", network_settings(file["network"])},
          {"timers", timer_settings(scenario, file["timing"])},
          {"load", load_settings(scenario, file["workload"])},
          {"faults", fault_settings(scenario, file["faults"])},
          {"runs", {runs}}};
}

}  // namespace tools
