#include "tools/search/fuzz/shrink_failure.hpp"

#include "core/base/bad_input.hpp"
#include "core/base/check.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/settle.hpp"
#include "sim/search/shrinking/concrete.hpp"
#include "sim/search/shrinking/generalise.hpp"
#include "sim/search/styles/probe.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/search/fuzz/fair_shrinking.hpp"
#include "tools/search/fuzz/replay_oracle.hpp"

namespace tools {
namespace {

sim::Scenario with_perfect_network(sim::Scenario scenario) {
  scenario.network = sim::plain_network();
  scenario.links.clear();
  return scenario;
}

// A scenario of this size is easy to understand.
bool is_small(const sim::Size& size) {
  constexpr std::size_t kSmall = 12;
  return size.parts() <= kSmall;
}

// A scenario without randomness is the easiest to understand. So this tries, in this order: a perfect network; the
// prescribed fate of each message, once there are few of them; the scenario as it was.
sim::Shrunk shrink_from_simplest(const sim::Scenario& scenario, const sim::Failure& failure, ReplayOracle& bench) {
  using sim::Concrete, sim::Effort;
  if (failure.signature == "check" || !scenario.steps.empty() || sim::node_traits(scenario).are_processes)
    return sim::shrink(scenario, bench);
  const auto fails = [&](const sim::Scenario& candidate) { return bench.first_failing({candidate}).has_value(); };
  const sim::Scenario faults = concrete(scenario, scenario.seed, Concrete::faults);
  const sim::Scenario perfect = with_perfect_network(faults);
  if (fails(perfect)) return sim::shrink(perfect, bench);
  const sim::Scenario rough = sim::shrink(fails(faults) ? faults : scenario, bench, Effort::rough).scenario;
  if (rough.transport == sim::TransportModel::tcp || has_load_clients(rough)) return sim::shrink(rough, bench);
  const sim::Scenario messages = concrete(rough, rough.seed, Concrete::messages);
  if (!fails(messages)) return sim::shrink(rough, bench);
  sim::Shrunk fixed = sim::shrink(messages, bench);
  if (is_small(sim::size_of(fixed.scenario)) || bench.cancelled()) return fixed;
  sim::Shrunk random = sim::shrink(rough, bench);
  return sim::size_of(random.scenario) < sim::size_of(fixed.scenario) ? random : fixed;
}

core::Duration time_until_ready(sim::Scenario scenario) {
  if (scenario.test->ready_by != core::Duration{}) return scenario.test->ready_by;
  scenario.observe.leader.clear();  // no failover has to be timed
  return sim::probe_programs(scenario, {}).ready_by;
}

// Servers take too long, unless the user has given a time. Steps leave nothing to the seed.
bool can_try_seeds(const sim::Scenario& scenario, const ReplayOracle& bench) {
  return scenario.steps.empty() && (!node_traits(scenario).use_sockets || bench.is_timed());
}

// Of the forms that fail with the test's own seed, the first that fails with most others.
sim::Scenario most_general(const sim::Scenario& shrunk, const sim::Failure& failure, const ReplayOracle& bench) {
  const sim::Scenario by_role = with_roles(shrunk).value_or(shrunk);
  if (!can_try_seeds(shrunk, bench)) return by_role;
  std::vector<sim::Scenario> forms{by_role, shrunk};
  if (!failure.rule().is(sim::failure::kOmission))
    std::ranges::copy(with_more_time(by_role), std::back_inserter(forms));  // else right nodes might need more, too
  const sim::Scenario* best = &by_role;  // also if no time is left to compare them
  std::optional<unsigned> most;
  for (const sim::Scenario& form : forms) {
    const std::optional<unsigned> count = bench.fails(form) ? bench.failing_seeds(form) : std::nullopt;
    if (count > most) best = &form;
    most = std::max(most, count);
    if (most == kTriedSeeds) break;
  }
  return *best;
}

// The forms in which a shrunk scenario can be a regression test, the best first.
std::vector<sim::Scenario> regression_tests(const sim::Scenario& given, const sim::Scenario& shrunk,
                                            const ReplayOracle& bench) {
  if (!node_traits(given).serve_requests) return {shrunk};
  const sim::Failure failure = bench.result_so_far().after;
  std::vector<sim::Scenario> tests{most_general(shrunk, failure, bench), shrunk};
  for (sim::Scenario& test : tests) tolerate_as_before(given, failure, test);
  return tests;
}

// With it, right nodes pass however early the shrunk run ends. But the failure may be that the nodes are only late.
void give_overtime(sim::Scenario& scenario, const sim::Failure& failure) {
  scenario.expect.overtime = overtime_limit(scenario.expect);
  const bool has_had_it = failure.at >= core::Instant{} + scenario.duration + *scenario.expect.overtime;
  if (failure.signature == sim::kNoRecovery && has_had_it) return;
  const std::optional<sim::Failure> again = sim::try_out(scenario, scenario.seed);
  if (!again || !is_same(failure, *again)) scenario.expect.overtime.reset();
}

// nullopt: without shortcuts, the result does not fail in the same way.
std::optional<ShrinkResult> shrink_and_confirm(const sim::Scenario& scenario, const sim::Failure& before,
                                               ReplayOracle& bench) try {
  const sim::Shrunk shrunk = shrink_from_simplest(scenario, before, bench);
  std::vector<sim::Scenario> tests = regression_tests(scenario, shrunk.scenario, bench);
  bench.use_all_time();
  for (sim::Scenario& test : tests) {
    sim::Outcome outcome;
    ServerActivity activity;
    const std::optional<sim::Failure> after =
        sim::try_out(test, test.seed, &outcome, std::array<core::RecordSink*, 1>{&activity});
    if (!after || !is_same(before, *after)) continue;
    if (node_traits(scenario).are_observed) excuse_unmet(outcome, *after, test);
    forget_missed_faults(outcome, test);
    activity.demand_in(test, *after);
    const std::optional<unsigned> seeds = can_try_seeds(test, bench) ? bench.failing_seeds(test) : std::nullopt;
    return ShrinkResult{before, {std::move(test), shrunk.tried, shrunk.one_minimal}, *after, seeds};
  }
  return std::nullopt;
} catch (const CutShort&) {
  return bench.result_so_far();
}

}  // namespace

std::optional<ShrinkResult> shrink_failure(const ShrinkRequest& request) {
  sim::Scenario scenario = *request.scenario;
  scenario.seed = request.seed;
  scenario.description.clear();
  const auto start = std::chrono::steady_clock::now();
  const std::optional<sim::Failure> before = request.known ? request.known : sim::try_out(scenario, scenario.seed);
  if (!before) return std::nullopt;
  if (sim::awaits_readiness(scenario))
    scenario.test->ready_by = std::min(time_until_ready(scenario), first_trouble(scenario));
  if (scenario.test && !scenario.expect.overtime) give_overtime(scenario, *before);
  ShrinkRequest own = request;
  own.scenario = &scenario;
  if (own.time) own.time->ns -= std::chrono::nanoseconds{std::chrono::steady_clock::now() - start}.count();
  ReplayOracle bench(*before, own);
  std::optional<ShrinkResult> result;
  if (scenario.test) {
    bench.take_shortcuts(true);
    if (bench.first_failing({scenario})) result = shrink_and_confirm(scenario, *before, bench);
    bench.take_shortcuts(false);
  }
  if (!result) result = shrink_and_confirm(scenario, *before, bench);
  if (!result && node_traits(scenario).are_processes) throw BadInput(kCannotRepeat);
  core::check(result.has_value(), "a shrunk scenario fails in the same way");
  return result;
}

}  // namespace tools
