#include "sim/scenario/servers.hpp"

#include <algorithm>

namespace sim {

bool has_setup(const Servers& servers) {
  return std::ranges::any_of(servers.nodes, [](const ServerSetup& node) { return !node.setup.empty(); });
}

bool awaits_readiness(const Scenario& scenario) {
  const auto prepares = [](const ServerSetup& node) { return !node.setup.empty() || !node.after.empty(); };
  return scenario.servers &&
         (!scenario.observe.ready.empty() || std::ranges::any_of(scenario.servers->nodes, prepares));
}

std::string address_text(std::uint32_t address) {
  std::string text;
  for (const int shift : {24, 16, 8, 0}) text += std::to_string(address >> shift & 255) + (shift > 0 ? "." : "");
  return text;
}

bool run_the_same(const Scenario& scenario, Member one, Member other) {
  if (scenario.servers) return scenario.servers->nodes[one].commands == scenario.servers->nodes[other].commands;
  const std::vector<std::string>& programs = scenario.test->program;
  return programs.size() < 2 || programs[one] == programs[other];
}

}  // namespace sim
