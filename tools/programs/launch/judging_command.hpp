// `expect.command`: a program of the user's that reads the trace and the nodes' directories, and judges the run.
#pragma once

#include "sim/scenario/scenario.hpp"
#include "tools/base/mode.hpp"

namespace tools {

// Throws BadInput if the command cannot start; so may a run. REQUIRES: the scenario has one, with whole paths.
void attach_command(sim::Scenario& scenario, Mode mode);

}  // namespace tools
