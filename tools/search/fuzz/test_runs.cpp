#include "tools/search/fuzz/test_runs.hpp"

#include <algorithm>

#include "sim/run/world/send_limit.hpp"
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

std::optional<FuzzRun> TestRuns::run(Drawn drawn, std::uint64_t seed, bool twice) {
  drawn.shared_starts = drawn.shared_starts && drawn.scenario.test->program_seed != 0;
  std::optional<FuzzRun> run = run_within_limit(drawn, seed, twice);
  if (run && run->failure && !run->confirmed && drawn.shared_starts) {
    drawn.shared_starts = false;
    run = run_within_limit(drawn, seed, twice);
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
