// How long a program waits before it acts by itself: its longest usual timeout. A fault that is much shorter goes
// unnoticed, and one that is much longer wastes time.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr Duration kUsualTimeout = Duration::s(1);  // of programs that show none

// Runs the test once, and cuts all nodes off from each other. What they send then without having got anything shows
// their timers. The result is from 100 ms to 10 s. REQUIRES: the scenario has a test that can run.
Duration measure_timeout(const Scenario& programs);

}  // namespace sim
