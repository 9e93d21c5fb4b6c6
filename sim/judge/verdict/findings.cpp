#include "sim/judge/verdict/findings.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

namespace {

bool contains(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

// All that programs can be judged by: of votes and epochs they write no records.
bool is_about_order(Invariant invariant) {
  switch (invariant) {
    case Invariant::prefix_agreement:
    case Invariant::no_gap:
    case Invariant::integrity:
    case Invariant::fifo:
    case Invariant::causal:
    case Invariant::durability:
      return true;
    default:
      return false;
  }
}

bool is_judged_by_test(Invariant invariant, const Scenario& scenario) {
  if (!scenario.test || !judges_order(*scenario.test)) return false;
  const bool needs_total_order = invariant == Invariant::prefix_agreement || invariant == Invariant::fifo;
  return is_about_order(invariant) && !(needs_total_order && orders_may_differ(scenario));
}

}  // namespace

Findings::Findings(const Scenario& scenario) {
  const Expect& expect = scenario.expect;
  for (std::size_t i = 0; i < kInvariants; ++i) {
    const auto invariant = static_cast<Invariant>(i);
    const bool judged_by_test = is_judged_by_test(invariant, scenario);
    const bool observed = (observes_deliveries(scenario) && is_about_order(invariant)) ||
                          (observes_leaders(scenario) && invariant == Invariant::epoch_leader);
    if (!node_traits(scenario).have_roles && !judged_by_test && !observed) continue;
    const std::string_view name = name_of(invariant);
    judged_[i] = expect.all_invariants || contains(expect.invariants, name) || contains(expect.violations, name) ||
                 contains(expect.tolerated, name) || invariant == Invariant::honesty;
  }
}

void Findings::on_reported(std::string_view invariant, core::Instant at, std::string_view detail,
                           std::string_view condition) {
  if (count(invariant) < kKept)
    kept_.push_back({std::string{invariant}, at, std::string{detail}, std::string{condition}});
  add_to_count(invariant);
}

std::size_t Findings::take_new(std::vector<Violation>& fresh) {
  const std::size_t moved = fresh_.size();
  kept_.insert(kept_.end(), fresh_.begin(), fresh_.end());
  fresh.insert(fresh.end(), fresh_.begin(), fresh_.end());
  fresh_.clear();
  return moved;
}

std::uint64_t Findings::times_exercised(std::string_view invariant) const {
  for (std::size_t i = 0; i < kInvariants; ++i) {
    if (name_of(static_cast<Invariant>(i)) == invariant) return exercised_[i];
  }
  return 0;
}

std::uint64_t Findings::count(std::string_view invariant) const {
  const auto found = counts_.find(invariant);
  return found == counts_.end() ? 0 : found->second;
}

// What else the records of observed servers can show depends on their patterns, so sim/programs/output accounts
// for that.
std::vector<RuleAccount> Findings::accounts(const Scenario& scenario) const {
  std::vector<RuleAccount> rules;
  for (std::size_t i = 0; i < kInvariants; ++i) {
    const auto invariant = static_cast<Invariant>(i);
    const bool recorded = node_traits(scenario).have_roles || invariant == Invariant::prefix_agreement ||
                          is_judged_by_test(invariant, scenario);
    if (judged_[i] && recorded && applies(invariant, scenario))
      rules.push_back({std::string{name_of(invariant)}, exercised_[i], count(name_of(invariant)) > 0, skipped_[i]});
  }
  for (const auto& [name, violations] : counts_)
    if (std::ranges::find(rules, name, &RuleAccount::name) == rules.end()) rules.push_back({name, violations, true});
  return rules;
}

bool Findings::only_allowed(const Expect& expect) const {
  return std::ranges::all_of(counts_, [&](const auto& entry) {
    return contains(expect.violations, entry.first) || contains(expect.tolerated, entry.first);
  });
}

void Findings::add_to_count(std::string_view invariant) {
  ++total_;
  const auto found = counts_.find(invariant);
  if (found != counts_.end()) {
    ++found->second;
  } else {
    counts_.emplace(invariant, 1);
  }
}

bool applies(Invariant invariant, const Scenario& scenario) {
  const core::AppSettings& apps = scenario.group.apps;
  switch (invariant) {
    case Invariant::honesty:
      return has_liar(scenario);
    case Invariant::membership:
      return !scenario.membership.empty() || any_fault(scenario, effect::kRemove);
    case Invariant::linearizable:
      return apps.of<core::KeyValuePlan>().on;
    case Invariant::no_conflicting_green:
    case Invariant::yellow_time:
    case Invariant::no_starvation:
      return apps.of<core::CityPlan>().lights.intersections > 0;
    case Invariant::no_double_dispatch:
    case Invariant::beds:
    case Invariant::workflow_order:
      return apps.of<core::CityPlan>().dispatch.on;
    default:  // the protocol's own
      return true;
  }
}

}  // namespace sim
