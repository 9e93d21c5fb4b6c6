// The files that are built from <bellwether/node.hpp>.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace tools {

// Completes the scenario with what its programs' files show: whether they are shared objects, and tell who leads.
// Throws BadInput. REQUIRES: it has programs, with whole paths, and no servers.
void inspect_programs(sim::Scenario& scenario);

}  // namespace tools
