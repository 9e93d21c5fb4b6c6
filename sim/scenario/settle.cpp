#include "sim/scenario/settle.hpp"

#include <algorithm>

#include "core/detect/phi.hpp"
#include "core/step/claim_timeout.hpp"
#include "sim/scenario/late_faults.hpp"

namespace sim {
namespace {

bool has_rule_of_settled_periods(const std::vector<std::string>& rules) {
  return std::ranges::any_of(
      rules, [](const std::string& rule) { return rule == "liveness" || rule == "bully" || rule == "stability"; });
}

}  // namespace

// What the settings promise, computed without the detector: a more patient one must not loosen the judge.
Duration detection_time(const core::Timing& timing) {
  if (timing.detector == core::DetectorKind::fixed) return timing.fixed_timeout;
  const Duration deviation = std::max(timing.heartbeat_interval / 4, timing.phi_min_stddev);
  const Duration spread{deviation.ns / 1'000 * core::deviations_at(timing.phi_threshold_milli) / 1'000};
  return timing.heartbeat_interval + timing.phi_acceptable_pause + spread;
}

Duration failover_time(const core::Timing& timing) {
  return detection_time(timing) + core::claim_timeout(timing) * 2;
}

Duration shortest_settle(const core::Timing& timing) {
  return timing.election_timeout * 3;
}

Duration default_settle(const core::Timing& timing) {
  constexpr Duration kLeast = Duration::s(15);  // repeats back off to 2 s, however short the timers are
  return std::max({kLeast, shortest_settle(timing), failover_time(timing) * 3});
}

Duration default_settle(const Scenario& scenario) {
  const Expect& expect = scenario.expect;
  const Duration shortest = shortest_settle(scenario.group.timing);
  const Duration usual = default_settle(scenario.group.timing);
  if (scenario.test || has_rule_of_settled_periods(expect.violations)) return shortest;
  if (!has_rule_of_settled_periods(expect.invariants) && !expect.completed_all) return usual;
  const Duration calm = scenario.duration - last_disturbance(scenario);
  return std::clamp(calm / 4 * 3, shortest, usual);
}

Duration overtime_limit(const Expect& expect) {
  constexpr Duration kUsual = Duration::s(300);  // TCP's backoff alone can keep right nodes apart for minutes
  return expect.overtime.value_or(std::max({kUsual, expect.settle, expect.available_within.value_or(Duration{})}));
}

}  // namespace sim
