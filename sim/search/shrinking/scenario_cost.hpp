// Compares scenarios: which one is simpler for a reader, also if both have the same size.
#pragma once

#include "sim/search/shrinking/shrink.hpp"

namespace sim {

// Compared member by member. Every adopted scenario has a lower cost than the one before, so shrinking terminates.
struct ScenarioCost {
  Size size;
  std::size_t complexity = 0;  // what a reader has to understand: settings, targets, causes and so on
  std::size_t roughness = 0;   // of all times: 12s has none, 12.5s a little, 12.4837s much
  Duration total;              // sum of all times, plus a nanosecond for each message or record that is counted
  friend auto operator<=>(const ScenarioCost&, const ScenarioCost&) = default;
};
ScenarioCost cost_of(const Scenario& scenario);

// 0 for whole seconds, and one more for each finer step: 500 ms, 100 ms, 50 ms, 10 ms, 1 ms, 1 us.
std::size_t roughness(Duration time);

// Pointers to all points in time, and to all durations, in a scenario.
std::vector<Duration*> times_of_events(Scenario& scenario);
std::vector<Duration*> durations_of(Scenario& scenario);

}  // namespace sim
