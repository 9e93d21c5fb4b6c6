// The files that are built from <bellwether/node.hpp>.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace tools {

// Completes the scenario with what its programs' files show: whether they are shared objects, tell who leads, deliver,
// and have a monitor. Returns warnings. For an object with AddressSanitizer, it starts the command anew.
// Throws BadInput. REQUIRES: it has programs, with whole paths, and no servers.
std::vector<std::string> inspect_programs(sim::Scenario& scenario);

}  // namespace tools
