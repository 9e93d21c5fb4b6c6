#include "sim/world/judged_rules.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/text/group_text.hpp"
#include "sim/world/replay.hpp"

namespace sim {
namespace {

bool delays_saves(const Scenario& scenario) {
  return scenario.test->in_process && scenario.test->saves_later &&
         (scenario.disk_latency || any_fault(scenario, effect::kDelaySyncs));
}

// A shrunk crash may come within a message's latency of the step that it must follow. So a second try delays it.
bool passes_with_instant_disks(Scenario scenario, std::uint64_t seed) {
  constexpr Duration kRespite = Duration::ms(250);
  const auto passes = [&] { return replay(scenario, seed, {}, nullptr, {.stores_nothing = true}).judgement.passed; };
  scenario.disk_latency.reset();
  std::erase_if(scenario.faults, [](const Fault& fault) { return has_effect(fault.action, effect::kDelaySyncs); });
  if (passes()) return true;
  for (Fault& fault : scenario.faults) {
    if (!has_effect(fault.action, effect::kStop)) continue;
    if (auto* const at = std::get_if<At>(&fault.trigger)) at->at = at->at + kRespite;
    if (auto* const when = std::get_if<When>(&fault.trigger)) when->plus = when->plus + kRespite;
  }
  return passes();
}

}  // namespace

// A node that acted before its save had ended is fixed by waiting for the save. In the shrunk file of that bug, the
// fixed node crashes while it waits, so it never tests the rule. A run with instant disks tells such a node, which then
// tests the rule, from one that never reports anything.
void demand_judged_rules(const Scenario& scenario, std::uint64_t seed, Judgement& judgement) {
  if (scenario.expect.judged.empty()) return;
  Expect demand = scenario.expect;
  const std::vector<std::string> without_case = rules_without_case(demand, judgement);
  if (!without_case.empty() && judgement.passed && delays_saves(scenario) &&
      passes_with_instant_disks(scenario, seed)) {
    judgement.notes.push_back(untested(tools::list_text(without_case) +
                                       ", as the nodes were waiting for their saves; if saves take no time, the run "
                                       "tests that and passes"));
    std::erase_if(demand.judged, [&](const std::string& rule) { return std::ranges::count(without_case, rule) > 0; });
  }
  demand_judged(demand, judgement);
}

}  // namespace sim
