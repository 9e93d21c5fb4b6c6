// Whether a run of the built-in protocol fits into this machine's memory: each node keeps state about each other one.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace tools {

// A sentence with what to do; "": it fits, as far as the file tells.
std::string memory_problem(const sim::Scenario& scenario);

// Throws BadInput if one does not fit.
void need_memory(const std::vector<sim::Scenario>& scenarios);

}  // namespace tools
