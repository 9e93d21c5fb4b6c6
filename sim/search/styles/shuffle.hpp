// A scenario of programs or servers as a list of operations, from which each run takes a few.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace sim {

// The faults of a test as operations: those that follow each other within `expect.settle` belong together. Returns a
// few of them in a random order, on other nodes, shorter, and often overlapping. One that destroys a disk's state or
// removes a node keeps its times, and has `settle` of calm before and after it. All expectations remain.
// REQUIRES: shuffle_problem() is empty.
Scenario shuffle(const Scenario& scenario, std::uint64_t seed);
std::string shuffle_problem(const Scenario& scenario);  // a clause, or ""

}  // namespace sim
