#include "tools/search/fuzz/fair_shrinking.hpp"

#include <algorithm>
#include <set>

#include "sim/base/text/json.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/request_rates.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"
#include "sim/search/shrinking/generalise.hpp"

namespace tools {
namespace {

bool has_same_fault(const sim::Scenario& scenario, const sim::Fault& fault) {
  const Json wanted = fault_json(fault, {scenario});
  return std::ranges::any_of(scenario.faults,
                             [&](const sim::Fault& one) { return fault_json(one, {scenario}) == wanted; });
}

bool is_before(const sim::Fault& first, const sim::Fault& second) {
  const auto *one = std::get_if<sim::At>(&first.trigger), *other = std::get_if<sim::At>(&second.trigger);
  return one != nullptr && other != nullptr && one->at + core::Duration::s(1) <= other->at;
}

// The same fault, with times that differ by less than a tenth of a second.
bool is_rounded(const sim::Fault& old, sim::Fault fault, const sim::Scenario& scenario) {
  const auto is_near = [](core::Duration a, core::Duration b) {
    return std::max(a, b) - std::min(a, b) < core::Duration::ms(100);
  };
  const auto* before = std::get_if<sim::At>(&old.trigger);
  if (auto* at = std::get_if<sim::At>(&fault.trigger);
      at != nullptr && before != nullptr && is_near(at->at, before->at))
    *at = *before;
  if (old.lasts && fault.lasts && is_near(*old.lasts, *fault.lasts)) fault.lasts = old.lasts;
  return fault_json(old, {scenario}) == fault_json(fault, {scenario});
}

// Nobody knows which requests the nodes need to show progress.
bool has_same_load(const sim::Scenario& given, const sim::Scenario& smaller) {
  const auto time_of = [](const sim::PlannedEvent& request) { return request.at; };
  return !has_clients(given) || (given.test->interval == smaller.test->interval &&
                                 std::ranges::equal(given.events, smaller.events, {}, time_of, time_of));
}

bool has_same_time(const sim::Scenario& given, const sim::Scenario& smaller) {
  return smaller.duration >= given.duration && (!has_clients(given) || smaller.test->stop >= given.test->stop);
}

// Without `expect.overtime`, that is all the time which the nodes have for what is judged at the end.
core::Duration calm_end_of(const sim::Scenario& scenario) {
  return scenario.duration - std::max(scenario.test->stop, last_disturbance(scenario));
}

// These nodes for a while, without faults, and with requests only until one succeeds.
std::set<std::string> violated_when_calm(const sim::Scenario& given, const sim::Scenario& nodes) {
  sim::Scenario calm = sim::without_trouble(nodes);
  calm.events.clear();
  calm.duration = std::min(given.duration, given.expect.settle);
  calm.test->rate_at.clear();
  calm.test->stop_writes.reset();
  calm.test->start = {};
  calm.test->stop = core::Duration{1};
  calm.expect.overtime = given.expect.settle * 2;
  sim::Outcome outcome;
  sim::try_out(calm, calm.seed, &outcome);
  std::set<std::string> rules;
  for (const sim::Violation& violation : outcome.judgement.violations) {
    const bool of_pattern = violation.invariant == sim::kPatternUnmatched;
    rules.insert(of_pattern ? sim::rule_of_pattern(violation.condition) : violation.invariant);
  }
  for (const std::string& rule : given.expect.tolerated) rules.erase(rule);
  return rules;
}

bool loses_messages(const sim::Scenario& scenario) {
  const auto patch_loses = [](const sim::LinkOverride& link) { return link.patch.loss_ppm > 0U; };
  const auto fault_loses = [](const sim::Fault& fault) {
    const sim::LinkPatch* const patch = patch_of(fault.action);
    return has_effect(fault.action, sim::effect::kCloseLinks) || (patch != nullptr && patch->loss_ppm > 0U);
  };
  return scenario.network.loss_ppm > 0 || std::ranges::any_of(scenario.links, patch_loses) ||
         std::ranges::any_of(scenario.faults, fault_loses) ||
         std::ranges::count(scenario.messages, sim::MessageFate::What::drop, &sim::MessageFate::what) > 0;
}

// A cut is simpler than a delay or a loss, but a protocol may rely on its messages, and a search may leave cuts out.
bool adds_loss(const sim::Scenario& given, const sim::Scenario& smaller) {
  const auto cuts = [](const sim::Scenario& scenario) { return any_fault(scenario, sim::effect::kCloseLinks); };
  return node_traits(given).are_processes &&
         ((!loses_messages(given) && loses_messages(smaller)) || (!cuts(given) && cuts(smaller)));
}

// Links that keep their order are simpler, but then each very late message holds up all that follow.
bool adds_queues(const sim::Scenario& given, const sim::Scenario& smaller) {
  return node_traits(given).are_processes && smaller.network.latency.shape == sim::Latency::Shape::lognormal &&
         smaller.network.reorder_ppm < given.network.reorder_ppm;
}

bool may_miss(const sim::Fault& fault) {
  const sim::LinkPatch* const patch = patch_of(fault.action);
  return (patch != nullptr && !patch->types.empty()) || has_effect(fault.action, sim::effect::kOneFile) ||
         (!is_use(fault.action) && depends_on_run(fault));
}

void tolerate_beside(const sim::Failure& failure, const std::string& rule, sim::Expect& expect) {
  if (failure.signature == sim::kPatternUnmatched && rule == sim::rule_of_pattern(failure.subject)) return;
  if (failure.signature == sim::kNoRecovery && rule == sim::kLeaderUnmatched) return;  // it would excuse the failure
  if (rule != failure.signature && std::ranges::count(expect.tolerated, rule) == 0) expect.tolerated.push_back(rule);
}

}  // namespace

bool gives_same_chance(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature) {
  if (adds_loss(given, smaller) || adds_queues(given, smaller)) return false;
  if (given.test && !given.expect.overtime && calm_end_of(smaller) < calm_end_of(given)) return false;
  const auto is = [&](unsigned trait) { return sim::rule_named(signature).is(trait); };
  if (!node_traits(given).are_processes || !is(sim::failure::kOmission | sim::failure::kNeedsLoad)) return true;
  if (smaller.group.size() < given.group.size()) return false;
  if (is(sim::failure::kNeedsLoad) && !has_same_load(given, smaller)) return false;
  if (is(sim::failure::kNeedsWholeRun) && !has_same_time(given, smaller)) return false;
  return std::ranges::all_of(given.faults, [&](const sim::Fault& use) {
    const auto leaves_it_alone = [&](const sim::Fault& fault) {
      return is_before(use, fault) ||
             std::ranges::any_of(given.faults, [&](const sim::Fault& old) { return is_rounded(old, fault, given); });
    };
    return !is_use(use.action) || is_typed_event(use.action) ||
           (has_same_fault(smaller, use) && std::ranges::all_of(smaller.faults, leaves_it_alone));
  });
}

bool needs_unwritten_requests(const sim::Scenario& scenario, const sim::Failure& failure) {
  return has_clients(scenario) && !sim::workload_named(scenario.test->test).reads_at_end &&
         failure.signature != sim::kNoRecovery && !failure.rule().is(sim::failure::kOmission) &&
         failure.at > core::Instant{} + scenario.duration;
}

bool has_enough_nodes(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature) {
  const std::set<std::string> by_few = violated_when_calm(given, smaller);
  if (by_few.empty()) return true;
  const std::set<std::string> by_all = violated_when_calm(given, given);
  if (!by_all.contains(signature)) return std::ranges::includes(by_all, by_few);
  // The bug needs no fault. If it also silences the nodes, nobody knows whether so few would work without it.
  return std::ranges::none_of(by_few, [](const std::string& rule) {
    return rule.starts_with(sim::kPatternUnmatched) || sim::rule_named(rule).is(sim::failure::kOmission);
  });
}

void tolerate_as_before(const sim::Scenario& given, const sim::Failure& failure, sim::Scenario& shrunk) {
  sim::Expect& expect = shrunk.expect;
  if (std::ranges::any_of(shrunk.faults, may_miss)) tolerate_beside(failure, sim::kMissedFault, expect);
  for (const std::string& rule : given.expect.tolerated) tolerate_beside(failure, rule, expect);
}

void excuse_unmet(const sim::Outcome& outcome, const sim::Failure& failure, sim::Scenario& shrunk) {
  sim::Expect& expect = shrunk.expect;
  for (const sim::Violation& one : outcome.judgement.violations) {
    if (std::ranges::count(expect.violations, one.invariant) > 0) continue;
    if (one.invariant == sim::kPatternUnmatched) tolerate_beside(failure, sim::rule_of_pattern(one.condition), expect);
    if (one.invariant.starts_with(sim::kMonitorRuleAtEnd) && !failure.signature.starts_with(sim::kMonitorRuleAtEnd))
      tolerate_beside(failure, one.invariant, expect);
  }
  for (const sim::Expectation& one : outcome.judgement.expectations) {
    const std::string name = one.account().name;
    const sim::Rule& rule = sim::rule_named(name);
    if (!one.held && name != failure.signature && rule.drop != nullptr) rule.drop(expect);
  }
}

void forget_missed_faults(const sim::Outcome& outcome, sim::Scenario& shrunk) {
  const auto has_struck = [](const sim::Expectation& one) { return one.name == "faults" && one.held; };
  if (shrunk.faults.empty() || (std::ranges::any_of(outcome.judgement.expectations, has_struck) &&
                                std::ranges::none_of(shrunk.faults, may_miss)))
    std::erase(shrunk.expect.tolerated, sim::kMissedFault);
}

void demand_test_of(const sim::Failure& failure, sim::Scenario& saved) {
  std::vector<std::string>& rules = saved.expect.judged;
  if (!node_traits(saved).serve_requests || std::ranges::count(rules, failure.signature) > 0) return;
  // After an early crash, correct nodes may give no other rule a case.
  const auto excuses_pattern = [](const std::string& rule) { return rule.starts_with(sim::kPatternUnmatched); };
  const bool may_be_empty = has_clients(saved)
                                ? !makes_requests(saved)
                                : !saved.servers || std::ranges::any_of(saved.expect.tolerated, excuses_pattern);
  const bool is_only_test =
      may_be_empty && std::ranges::count(sim::test_rules(), failure.signature, &sim::Rule::name) > 0;
  if (sim::counts_cases(failure.signature) || is_only_test) rules.push_back(failure.signature);
}

void ServerActivity::demand_in(sim::Scenario& shrunk, const sim::Failure& failure) const {
  const bool must_answer = has_clients(shrunk) && std::ranges::count(shrunk.expect.tolerated, "nothing-answered") == 0;
  const bool must_match = (first_.contains(core::Kind::role) && !shrunk.observe.implied_roles) ||
                          (first_.contains(core::Kind::deliver) && observes_deliveries(shrunk));
  if (!shrunk.test || must_answer || must_match || !shrunk.expect.at_least.empty()) return;
  for (const core::Kind kind : {core::Kind::send, core::Kind::log}) {
    if (!first_.contains(kind) || first_.at(kind) >= std::min(failure.at, core::Instant{} + shrunk.duration)) continue;
    shrunk.expect.at_least = {{kind, 1}};
    return;
  }
}

}  // namespace tools
