#include "tools/fuzz/fair_shrinking.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/text/json.hpp"
#include "tools/fuzz/excuses.hpp"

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

// Nobody knows which nodes and requests a monitor needs to see the progress that it demands.
bool has_same_work(const sim::Scenario& given, const sim::Scenario& smaller) {
  const sim::TestLoad& before = *given.test;
  const sim::TestLoad& after = *smaller.test;
  return given.group.size() == smaller.group.size() && given.events.size() == smaller.events.size() &&
         (!has_clients(given) || (before.interval == after.interval && before.stop == after.stop));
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

// A cut is simpler than a delay, but a protocol may rely on its messages. Servers have TCP or must expect loss.
bool adds_loss(const sim::Scenario& given, const sim::Scenario& smaller) {
  const sim::NodeTraits nodes = node_traits(given);
  return nodes.are_processes && !nodes.use_sockets && !loses_messages(given) && loses_messages(smaller);
}

void tolerate_beside(const sim::Failure& failure, const std::string& rule, sim::Expect& expect) {
  if (failure.signature == sim::kPatternUnmatched && rule == sim::rule_of_pattern(failure.reason)) return;
  if (rule != failure.signature && std::ranges::count(expect.tolerated, rule) == 0) expect.tolerated.push_back(rule);
}

}  // namespace

bool gives_same_chance(const sim::Scenario& given, const sim::Scenario& smaller, const std::string& signature) {
  if (adds_loss(given, smaller)) return false;
  const auto has_time_to_start = [](const sim::Scenario& one) {
    return one.events.empty() && missing_time_to_start(one) <= core::Duration{};
  };
  if (sim::failure_is(signature, sim::failure::kMayBeUntested) && has_time_to_start(given) &&
      !has_time_to_start(smaller))
    return false;
  if (!node_traits(given).are_observed || !sim::failure_is(signature, sim::failure::kOmission)) return true;
  if (signature.starts_with(sim::kMonitorRuleAtEnd) && !has_same_work(given, smaller)) return false;
  if (sim::failure_is(signature, sim::failure::kNeedsWholeRun) && smaller.duration < given.duration) return false;
  return std::ranges::all_of(given.faults, [&](const sim::Fault& use) {
    const auto leaves_it_alone = [&](const sim::Fault& fault) {
      return is_before(use, fault) ||
             std::ranges::any_of(given.faults, [&](const sim::Fault& old) { return is_rounded(old, fault, given); });
    };
    return !is_use(use.action) ||
           (has_same_fault(smaller, use) && std::ranges::all_of(smaller.faults, leaves_it_alone));
  });
}

void tolerate_as_before(const sim::Scenario& given, const sim::Failure& failure, sim::Expect& expect) {
  for (const std::string& rule : given.expect.tolerated) tolerate_beside(failure, rule, expect);
  if (!given.observe.follower.empty() && !given.observe.implied_roles)
    tolerate_beside(failure, sim::kFollowerUnmatched, expect);
}

void excuse_unmet(const sim::Outcome& outcome, const sim::Failure& failure, sim::Scenario& shrunk) {
  sim::Expect& expect = shrunk.expect;
  for (const sim::Violation& one : outcome.judgement.violations) {
    if (std::ranges::count(expect.violations, one.invariant) > 0) continue;
    if (one.invariant == sim::kPatternUnmatched) tolerate_beside(failure, sim::rule_of_pattern(one.condition), expect);
    if (one.invariant.starts_with(sim::kMonitorRuleAtEnd) && !failure.signature.starts_with(sim::kMonitorRuleAtEnd))
      tolerate_beside(failure, one.invariant, expect);
    if (one.invariant == "nothing-answered" && shrunk.test->has_monitor)  // the monitor needs no answers to judge
      tolerate_beside(failure, one.invariant, expect);
    if (one.invariant == "never-ready" && failure.at.ns < shrunk.test->ready_by.ns)
      tolerate_beside(failure, one.invariant, expect);
  }
  for (const sim::Expectation& one : outcome.judgement.expectations) {
    if (one.held || failure.signature == "expect " + one.name) continue;
    if (one.name == "leader_within") expect.leader_within.reset();
    if (one.name == "available_within") expect.available_within.reset();
    if (one.name == "final_leader") expect.final_leader.reset();
    if (one.name == "delivered") expect.delivered_all = false;
  }
}

void ServerActivity::demand_in(sim::Scenario& shrunk, const sim::Failure& failure) const {
  if (!shrunk.servers || has_clients(shrunk) || !shrunk.expect.at_least.empty()) return;
  if (first_.contains(core::Kind::role) || first_.contains(core::Kind::deliver)) return;  // those patterns must match
  for (const core::Kind kind : {core::Kind::send, core::Kind::log}) {
    if (!first_.contains(kind) || first_.at(kind) >= failure.at) continue;
    shrunk.expect.at_least = {{kind, 1}};
    return;
  }
}

}  // namespace tools
