#include "sim/scenario/program_leaders.hpp"

#include <algorithm>

#include "sim/scenario/command_words.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {
namespace {

bool may_be_compiled_nodes(const Scenario& scenario) {
  return !scenario.servers && std::ranges::all_of(scenario.test->program, may_be_compiled_node);
}

}  // namespace

bool names_built_in(const TestLoad& test) {
  return std::ranges::count(test.program, kBuiltInProgram) > 0;
}

bool may_be_compiled_node(const std::string& command) {
  const auto words = parse_command(command).value;
  if (!words) return false;
  const std::string& path = words->front();
  const auto has_ending = [&](const char* ending) { return path.ends_with(ending); };
  return has_ending(".so") || (path.find('/') != std::string::npos && std::ranges::none_of(kScriptEndings, has_ending));
}

bool may_tell_leaders(const Scenario& scenario) {
  return observes_leaders(scenario) || names_built_in(*scenario.test) || may_be_compiled_nodes(scenario);
}

bool may_tell_suspicions(const Scenario& scenario) {
  return observes_suspicions(scenario) || may_be_compiled_nodes(scenario);
}

bool asks_for_leaders(const Scenario& scenario) {
  const auto is_role = [](const Atom& atom) {
    return atom.who == Atom::Who::leader || atom.who == Atom::Who::follower || atom.who == Atom::Who::followers;
  };
  for (Fault fault : scenario.faults)
    for (const Target* target : targets_of(fault.action))
      if (std::ranges::any_of(*target, is_role)) return true;
  for (const PlannedEvent& request : scenario.events)
    if (request.role == AskedRole::leader) return true;
  const Expect& expect = scenario.expect;
  return expect.final_leader || expect.leader_within || expect.leader_changes || expect.two_leaders_at_most ||
         !expect.leader_at.empty();
}

}  // namespace sim
