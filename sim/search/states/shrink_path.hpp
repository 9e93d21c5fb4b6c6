// Makes the path to a violation as short as possible.
#pragma once

#include <vector>

#include "sim/search/states/search.hpp"

namespace sim {

// Leaves out steps, first many at once and at last one by one, as long as the same invariant is violated. Steps that
// are not possible without the ones left out go too. The result is 1-minimal: without any single step, the rest does
// not violate the invariant. REQUIRES: the path begins in Model::initial_state() and violates it.
Counterexample shrink_path(const core::Config& config, std::uint64_t seed, Counterexample example);

// The path as the `steps:` of a scenario, with the types of the messages, and without steps that are not possible.
std::vector<PlannedStep> as_planned(const core::Config& config, std::uint64_t seed, const std::vector<Step>& path);

}  // namespace sim
