#include "sim/scenario/load_end.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/saved_failure.hpp"

namespace sim {
namespace {

// When the last fault or change of the members is over. A fault that waits for a record may strike at any time.
Duration end_of_faults(const Scenario& scenario) {
  Duration end;
  for (const Fault& fault : scenario.faults) {
    if (std::holds_alternative<When>(fault.trigger)) return scenario.duration;
    const std::optional<Duration> last = last_strike(fault.trigger, scenario.duration + Duration{1});
    if (!last) continue;
    Duration length = fault.lasts.value_or(Duration{});
    if (const auto* rolling = std::get_if<RollingRestart>(&fault.action))
      for (std::size_t node = 1; node < scenario.group.size() && length < scenario.duration; ++node)
        length = length + rolling->wait + fault.lasts.value_or(Duration{});
    end = std::max(end, *last + length);
  }
  for (const MembershipChange& change : scenario.membership) end = std::max(end, change.at);
  return end;
}

LoadEnd end_of_built_in_loads(const Scenario& scenario) {
  constexpr Duration kQuietEnd = Duration::s(15);
  Duration from = end_of_faults(scenario), length = kLoadAfterFaults;
  const auto add = [&](Duration start, Duration interval) {
    from = std::max(from, start);
    length = std::max(length, interval);
  };
  for (const SubmitLoad& load : scenario.workload) add(load.start, load.interval);
  if (scenario.dispatch) add(scenario.dispatch->start, scenario.dispatch->crash_every);
  return {.usual = scenario.duration - kQuietEnd, .after_faults = from + length, .latest = scenario.duration};
}

// A brief fault could fall between two requests. A fault whose `for` is far beyond the run is meant to stay.
Duration end_of_missed_faults(const Scenario& scenario, Duration stop) {
  Duration end;
  for (const Fault& fault : scenario.faults) {
    const std::optional<Duration> last = last_strike(fault.trigger, scenario.duration + Duration{1});
    if (!last) continue;
    const Duration over = *last + fault.lasts.value_or(Duration{});
    if (over > (std::holds_alternative<At>(fault.trigger) ? scenario.duration : scenario.duration * 2)) continue;
    end = std::max({end, over, can_end(fault.action) ? *last + Duration::s(1) : over});
  }
  return end > stop ? end : Duration{};
}

LoadEnd end_of_test_load(const Scenario& scenario) {
  LoadEnd end{.usual = scenario.duration - scenario.expect.settle,
              .after_faults = {},
              .latest = scenario.duration - scenario.expect.settle / 3};
  if (!has_defaults_of_saved_failure(scenario)) {
    constexpr Duration kShortLoad = Duration::s(5);
    const Duration start = scenario.test->start;
    end.earliest = start + std::min(kShortLoad, (scenario.duration - start) / 2);
  }
  if (!scenario.events.empty()) return end;
  const bool must_recover = reads_at_end(scenario.test->test) || judges_order(*scenario.test);
  for (const Fault& fault : scenario.faults) {
    const std::optional<Duration> last = last_strike(fault.trigger, scenario.duration);
    if (!last) continue;
    const Duration over = *last + fault.lasts.value_or(can_end(fault.action) ? Duration::s(1) : Duration{});
    if (over <= end.latest || !must_recover) end.after_faults = std::max(end.after_faults, over);
  }
  end.late_faults = end_of_missed_faults(scenario, end.stop(scenario.test->start));
  return end;
}

}  // namespace

Duration LoadEnd::stop(Duration start) const {
  return std::max({start, earliest, usual, std::min(after_faults, latest)});
}

void LoadEnd::share_with(const LoadEnd& other) {
  usual = std::min(usual, other.usual);
  after_faults = std::max(after_faults, other.after_faults);
  latest = std::min(latest, other.latest);
  late_faults = std::max(late_faults, other.late_faults);
  earliest = std::max(earliest, other.earliest);
}

LoadEnd default_load_end(const Scenario& scenario) {
  return scenario.test ? end_of_test_load(scenario) : end_of_built_in_loads(scenario);
}

}  // namespace sim
