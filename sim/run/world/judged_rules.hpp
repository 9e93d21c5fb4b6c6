// The expectation `judged`: each of these rules must have had a case.
#pragma once

#include <cstdint>

#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// Adds the answer to the judgement of this run. It may run the scenario again. REQUIRES: its world is gone.
void demand_judged_rules(const Scenario& scenario, std::uint64_t seed, Judgement& judgement);

}  // namespace sim
