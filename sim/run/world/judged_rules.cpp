#include "sim/run/world/judged_rules.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/run/world/replay.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {
namespace {

bool delays_saves(const Scenario& scenario) {
  return scenario.test->in_process && scenario.test->saves_later &&
         (scenario.disk_latency || any_fault(scenario, effect::kDelaySyncs));
}

bool passes(const Scenario& scenario) {
  return replay(scenario, scenario.seed, {}, nullptr, {.stores_nothing = true}).judgement.passed;
}

// A shrunk crash may come within a message's latency of the step that it must follow. So a second try delays it.
bool passes_with_instant_disks(Scenario scenario, std::uint64_t seed) {
  constexpr Duration kRespite = Duration::ms(250);
  scenario.seed = seed;
  scenario.disk_latency.reset();
  std::erase_if(scenario.faults, [](const Fault& fault) { return has_effect(fault.action, effect::kDelaySyncs); });
  if (passes(scenario)) return true;
  for (Fault& fault : scenario.faults) {
    if (!has_effect(fault.action, effect::kStop)) continue;
    if (auto* const at = std::get_if<At>(&fault.trigger)) at->at = at->at + kRespite;
    if (auto* const when = std::get_if<When>(&fault.trigger)) when->plus = when->plus + kRespite;
  }
  return passes(scenario);
}

bool passes_with_whole_load(Scenario scenario, std::uint64_t seed) {
  scenario.seed = seed;
  scenario.events.clear();
  return passes(scenario);
}

// What keeps correct nodes from a case in this run; empty if nothing does. Each cause is proved by a run without it,
// in which the nodes must test the rule. Nodes that never report anything fail that run, too.
std::string cause_of_missing_case(const Scenario& scenario, std::uint64_t seed) {
  // The times of a shrunk file fit its own seed. With another, a request may come before the leader does.
  if (!scenario.saved_failure.empty() && seed != scenario.seed && passes(scenario))
    return "as this is not the file's own seed; the run with seed " + std::to_string(scenario.seed) + " passes";
  // A node that acted before its save had ended is fixed by waiting for the save. In the shrunk file of that bug, the
  // fixed node crashes while it waits.
  if (delays_saves(scenario) && passes_with_instant_disks(scenario, seed))
    return "as the nodes were waiting for their saves; if saves take no time, the run tests that and passes";
  // A bug may make a case of a request that correct nodes do not even accept, and shrinking keeps only that one.
  if (!scenario.saved_failure.empty() && !scenario.events.empty() && passes_with_whole_load(scenario, seed))
    return "as the listed requests give it no case; with the whole load of its test, the run tests that and passes";
  return {};
}

}  // namespace

void demand_judged_rules(const Scenario& scenario, std::uint64_t seed, Judgement& judgement) {
  if (scenario.expect.judged.empty()) return;
  Expect demand = scenario.expect;
  const std::vector<std::string> without_case = rules_without_case(demand, judgement);
  const std::string cause = !without_case.empty() && judgement.passed ? cause_of_missing_case(scenario, seed) : "";
  if (!cause.empty()) {
    judgement.notes.push_back(untested(tools::list_text(without_case) + ", " + cause));
    std::erase_if(demand.judged, [&](const std::string& rule) { return std::ranges::count(without_case, rule) > 0; });
  }
  demand_judged(demand, judgement);
}

}  // namespace sim
