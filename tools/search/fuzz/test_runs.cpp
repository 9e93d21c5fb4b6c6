#include "tools/search/fuzz/test_runs.hpp"

#include <algorithm>

#include "sim/run/world/send_limit.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/workloads.hpp"
#include "sim/search/styles/last_writes.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {
namespace {

sim::Scenario with_send_limit(sim::Scenario scenario, std::uint64_t most) {
  scenario.expect.at_most.push_back({core::Kind::send, most});
  return scenario;
}

bool was_stopped(const std::optional<FuzzRun>& run) {
  return run && run->tested.contains(sim::kRunaway);
}

double pair_seconds(const sim::Scenario& scenario, core::Duration time) {
  return static_cast<double>(scenario.group.size() * scenario.group.size()) * static_cast<double>(time.ns) / 1e9;
}

struct HalfOfLimit final : core::RecordSink {
  void on(const core::Record& record) override {
    if (record.kind == core::Kind::send && ++sent == sim::kLeastSendLimit / 2) reached = record.at;
  }
  std::uint64_t sent = 0;
  core::Instant reached;
};

// A sibling that is a storm itself justifies nothing.
double message_rate_of(const sim::Scenario& scenario, bool shared_starts) {
  HalfOfLimit half;
  InterruptSink interrupt;
  core::RecordSink* const sinks[] = {&half, &interrupt};
  const sim::Scenario limited = with_send_limit(scenario, sim::kLeastSendLimit);
  const core::Instant end = sim::replay(limited, scenario.seed, sinks, nullptr, {.shared_starts = shared_starts}).end;
  constexpr double kStorm = 2'500;  // messages a second on each link
  if (half.sent > sim::kLeastSendLimit &&
      pair_seconds(scenario, end - half.reached) * kStorm * 2 < sim::kLeastSendLimit)
    return 0;
  return static_cast<double>(half.sent) / pair_seconds(scenario, end - core::Instant{});
}

// The clients only have to see whether the nodes serve by then.
Drawn with_more_load(Drawn drawn, core::Duration by) {
  constexpr core::Duration kThinLoad = core::Duration::ms(250);
  sim::TestLoad& test = *drawn.scenario.test;
  std::erase_if(test.rate_at, [&](const sim::RateChange& change) { return change.at >= test.stop; });
  if (has_clients(drawn.scenario) && drawn.scenario.events.empty() && test.interval < kThinLoad)
    test.rate_at.push_back({test.stop, kThinLoad});
  test.stop = test.stop + by;
  drawn.scenario.duration = drawn.scenario.duration + by;
  return drawn;
}

// A further write could repair what was lost, so the clients only read, or wait.
Drawn with_twice_the_time(Drawn drawn) {
  sim::TestLoad& test = *drawn.scenario.test;
  const core::Duration more = test.stop;
  if (has_clients(drawn.scenario) && !sim::reads_at_end(test.test)) {
    drawn.scenario.duration = drawn.scenario.duration + more;
    return drawn;
  }
  if (has_clients(drawn.scenario) && drawn.scenario.events.empty()) test.stop_writes = end_of_writes(test);
  return with_more_load(std::move(drawn), more);
}

// Whether all is delivered shows only after a long idle end, so two of three runs of programs are judged without it.
std::optional<Drawn> without_idle_end(Drawn drawn, std::uint64_t seed) {
  sim::Scenario& scenario = drawn.scenario;
  if (node_traits(scenario).use_sockets || !node_traits(scenario).make_calls || !judges_order(*scenario.test) ||
      core::mix64(seed) % 3 == 0 || sim::writes_end_early(scenario))
    return std::nullopt;
  scenario.duration = std::min(scenario.duration, scenario.test->stop + core::Duration::s(1));
  scenario.expect.delivered_all = false;
  return drawn;
}

}  // namespace

std::uint64_t TestRuns::limit_for(const Drawn& drawn, Siblings siblings) {
  constexpr double kTimesUsual = 30;
  const std::scoped_lock lock{mutex_};
  std::optional<double>& usual_rate = usual_rates_[drawn.scenario.overrides];
  if (!usual_rate && siblings == Siblings::measure) {
    const auto rate_of = [&](std::uint64_t seed) {
      return message_rate_of(sibling_(drawn.scenario, seed), drawn.shared_starts);
    };
    const double a = rate_of(1), b = rate_of(2);
    usual_rate = a == b ? a : std::clamp(rate_of(3), std::min(a, b), std::max(a, b));  // the median
  }
  const double most = kTimesUsual * usual_rate.value_or(0) * pair_seconds(drawn.scenario, busy_time(drawn.scenario));
  const auto minutes = static_cast<std::uint64_t>(busy_time(drawn.scenario).ns / core::Duration::s(60).ns);
  return std::max(sim::kLeastSendLimit * std::max<std::uint64_t>(1, minutes), static_cast<std::uint64_t>(most));
}

// Few runs reach the least limit, so the siblings are measured only then.
std::optional<FuzzRun> TestRuns::run_within_limit(const Drawn& drawn, std::uint64_t seed, bool twice) try {
  const auto of_sends = [](const auto& bound) { return bound.is_of_all(core::Kind::send); };
  if (std::ranges::any_of(drawn.scenario.expect.at_most, of_sends)) return run_drawn(drawn, seed, twice);
  const auto within = [&](std::uint64_t most) {
    Drawn limited = drawn;
    limited.scenario = with_send_limit(drawn.scenario, most);
    return run_drawn(std::move(limited), seed, twice);
  };
  const std::uint64_t limit = limit_for(drawn, Siblings::if_measured);
  std::optional<FuzzRun> run = within(limit);
  if (was_stopped(run))
    if (const std::uint64_t higher = limit_for(drawn, Siblings::measure); higher > limit) run = within(higher);
  if (run && !was_stopped(run)) {
    sim::Scenario unlimited = *run->scenario;
    unlimited.expect.at_most = drawn.scenario.expect.at_most;
    run->scenario = std::make_shared<const sim::Scenario>(std::move(unlimited));
  }
  if (run && drawn.scenario.expect.at_most.empty()) run->tested.erase("expect at_most");
  return run;
} catch (const CutShort&) {
  return std::nullopt;
}

// Retries that back off, as those of TCP, may stay silent for as long as the faults have lasted.
std::optional<FuzzRun> TestRuns::run_until_repaired(Drawn drawn, std::uint64_t seed, bool twice) {
  std::optional<FuzzRun> run = run_within_limit(drawn, seed, twice);
  if (!run || !run->failure) return run;
  const std::string rule = run->failure->signature;
  if (!sim::rule_named(rule).is(sim::failure::kMayNeedTime)) return run;
  drawn.may_be_lengthened = false;
  run = run_within_limit(with_twice_the_time(drawn), seed, twice);
  if (run && !run->failure && rule == "crash-loop" && has_clients(drawn.scenario))  // it may be writes that crash it
    run = run_within_limit(with_more_load(drawn, drawn.scenario.test->stop), seed, twice);
  if (run && !run->failure)
    run->warnings.insert("slow recovery: some runs ended with " + rule + ", and passed with twice the time");
  return run;
}

// If the nodes have not yet served at all, a longer load shows whether they ever do.
std::optional<FuzzRun> TestRuns::run_long_enough(Drawn drawn, std::uint64_t seed, bool twice) {
  constexpr core::Duration kTimeouts = core::Duration::s(16);  // of the requests before and after the outage
  drawn.may_be_lengthened = true;
  const std::optional<Drawn> brief = without_idle_end(drawn, seed);
  std::optional<FuzzRun> run = brief ? run_within_limit(*brief, seed, twice) : std::nullopt;
  if (!brief || (run && run->failure)) run = run_until_repaired(drawn, seed, twice);
  const bool may_load_longer = drawn.scenario.events.empty() && !sim::writes_end_early(drawn.scenario);
  if (!run || run->failure || run->start_needs <= core::Duration{} || !may_load_longer) return run;
  std::set<std::string> warnings = std::move(run->warnings);
  warnings.erase(kTooFewAnswers);
  run = run_until_repaired(with_more_load(drawn, run->start_needs + kTimeouts), seed, twice);
  if (run) run->warnings.merge(warnings);
  return run;
}

std::optional<FuzzRun> TestRuns::run(Drawn drawn, std::uint64_t seed, bool twice) {
  drawn.shared_starts = drawn.shared_starts && drawn.scenario.test->program_seed != 0;
  std::optional<FuzzRun> run = run_long_enough(drawn, seed, twice);
  if (run && run->failure && !run->confirmed && drawn.shared_starts) {
    drawn.shared_starts = false;
    run = run_long_enough(drawn, seed, twice);
  }
  if (run) return run;
  const std::scoped_lock lock{mutex_};
  unfinished_.emplace(seed, drawn.scenario);
  return std::nullopt;
}

std::optional<FuzzRun> TestRuns::run_first(Drawn drawn, std::uint64_t seed, bool twice, const Variants& variants) {
  std::optional<FuzzRun> first = run(std::move(drawn), seed, twice);
  if (!first || first->failure) return first;
  for (const sim::ProgramSearch& search : variants.all()) {
    if (!search.probe.finding) continue;
    auto [failure, scenario] = *search.probe.finding;
    scenario.test->ready_by = search.probe.ready_by;
    std::optional<FuzzRun> again = run({scenario}, seed, false);
    if (!again || (again->failure && again->failure->signature == failure.signature)) return again;
    if (search.kinds.contains(sim::FaultKind::partition) && failure.at.ns < scenario.test->stop.ns)
      first->warnings.insert("the calibration run failed by " + failure.signature +
                             ", but not again with time to recover: " + failure.detail);
  }
  return first;
}

}  // namespace tools
