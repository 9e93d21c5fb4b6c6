// The command lines of a scenario, made independent of the present directory.
#pragma once

#include <string>

#include "sim/scenario/scenario.hpp"

namespace tools {

// Gives whole paths to the files that they name. `program`: from --program, or "". It replaces `program`; with servers,
// it replaces {program} in their commands, or else the first server of each node. If a matrix or --set has
// chosen that command, a single word replaces only its file. Throws BadInput.
void complete_commands(sim::Scenario& scenario, const std::string& program);

}  // namespace tools
