// `program: built-in`: the built-in nodes take the place of a user's program, for comparison.
#pragma once

#include <memory>

#include "sim/programs/computer/computers.hpp"

namespace tools {

// Throws BadInput for what only a program can play.
void fit_to_built_in_nodes(sim::Scenario& scenario);

std::unique_ptr<Computers> make_built_in_nodes(const ComputerRun& run);

}  // namespace tools
