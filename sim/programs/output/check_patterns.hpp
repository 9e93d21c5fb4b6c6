// Checks all regular expressions of a scenario before anything runs.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// Those under `observe` and in faults. Throws BadInput.
void check_patterns(const Scenario& scenario);

}  // namespace sim
