#include "sim/judge/verdict/findings.hpp"

#include <algorithm>

#include "sim/base/text/words.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

namespace {

bool is_judged_by_test(const Rule& rule, const Scenario& scenario) {
  return scenario.test && judges_order(*scenario.test) && rule.is_judged(judged::kByDeliveries) &&
         !(rule.is_judged(judged::kInOneOrder) && orders_may_differ(scenario));
}

}  // namespace

Findings::Findings(const Scenario& scenario) {
  const Expect& expect = scenario.expect;
  for (std::size_t i = 0; i < kInvariants; ++i) {
    const Rule& rule = kInvariantRules[i];
    const bool observed = (observes_deliveries(scenario) && rule.is_judged(judged::kByDeliveries)) ||
                          (observes_leaders(scenario) && rule.is_judged(judged::kByLeaders));
    if (!node_traits(scenario).have_roles && !is_judged_by_test(rule, scenario) && !observed) continue;
    judged_[i] = expect.all_invariants || is_listed(expect.invariants, rule.name) ||
                 is_listed(expect.violations, rule.name) || is_listed(expect.tolerated, rule.name) ||
                 rule.is_judged(judged::kUnasked);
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
                          is_judged_by_test(kInvariantRules[i], scenario);
    if (judged_[i] && recorded && kInvariantRules[i].applies_to(scenario))
      rules.push_back({std::string{name_of(invariant)}, exercised_[i], count(name_of(invariant)) > 0, skipped_[i]});
  }
  for (const auto& [name, violations] : counts_)
    if (std::ranges::find(rules, name, &RuleAccount::name) == rules.end()) rules.push_back({name, violations, true});
  return rules;
}

bool Findings::only_allowed(const Expect& expect) const {
  return std::ranges::all_of(counts_, [&](const auto& entry) {
    return is_listed(expect.violations, entry.first) || is_listed(expect.tolerated, entry.first);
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

}  // namespace sim
