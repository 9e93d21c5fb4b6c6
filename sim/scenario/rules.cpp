#include "sim/scenario/rules.hpp"

#include <algorithm>

#include "sim/scenario/invariants.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {
namespace {

template <auto Key>
void drop_key(Expect& expect) {
  expect.*Key = {};
}

// The expectations that differ from kAnyExpectation.
constexpr auto kExpectationRules = std::to_array<Rule>({
    {.name = "expect faults",
     .meaning = "Each fault of the scenario strikes, unless `expect.tolerated` lists missed-fault.",
     .traits = failure::kOmission,
     .judged = judged::kThroughOvertime},
    {.name = "expect violations", .traits = failure::kOmission, .judged = judged::kThroughOvertime},
    {.name = "expect final_leader",
     .traits = failure::kOmission,
     .judged = judged::kOnceItHolds,
     .drop = drop_key<&Expect::final_leader>},
    {.name = "expect delivered",
     .traits = failure::kOmission,
     .judged = judged::kOnceItHolds,
     .drop = drop_key<&Expect::delivered_all>},
    {.name = "expect leader_within",
     .traits = failure::kOmission,
     .judged = judged::kThroughOvertime,
     .drop = drop_key<&Expect::leader_within>},
    {.name = "expect two_leaders_at_most",
     .traits = failure::kOmission,
     .judged = judged::kThroughOvertime,
     .drop = drop_key<&Expect::two_leaders_at_most>},
    {.name = "expect available_within",
     .traits = failure::kOmission | failure::kNeedsLoad,
     .judged = judged::kThroughOvertime,
     .drop = drop_key<&Expect::available_within>},
    {.name = "expect at_least",
     .traits = failure::kOmission | failure::kNeedsWholeRun | failure::kNeedsLoad,
     .judged = judged::kOnceItHolds},
});
constexpr Rule kAnyExpectation{.name = "expect ", .traits = failure::kOmission};

constexpr Rule kRuleOfMonitor{kMonitorRule, "The monitor of the nodes requires this.", failure::kHasCases};
constexpr Rule kRuleOfMonitorAtEnd{
    kMonitorRuleAtEnd, "The monitor of the nodes requires this at the end of the run.",
    failure::kOmission | failure::kNeedsWholeRun | failure::kNeedsLoad | failure::kOfNoNode | failure::kHasCases};
constexpr Rule kOwnCheck{"check", "The program checks its own state while it runs, and stops when a check fails."};
constexpr Rule kUnknownRule{};

}  // namespace

const Rule& rule_named(std::string_view name) {
  using Table = std::span<const Rule>;
  for (const Table table : {Table{kInvariantRules}, test_rules(), Table{kExpectationRules}})
    if (const auto found = std::ranges::find(table, name, &Rule::name); found != table.end()) return *found;
  for (const Rule* family : {&kAnyExpectation, &kRuleOfMonitorAtEnd, &kRuleOfMonitor})
    if (name.starts_with(family->name)) return *family;
  return name == kOwnCheck.name ? kOwnCheck : kUnknownRule;
}

bool counts_cases(std::string_view name) {
  return rule_named(name).is(failure::kHasCases) || std::ranges::count(kInvariantRules, name, &Rule::name) > 0;
}

}  // namespace sim
