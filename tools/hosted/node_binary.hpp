// The files that are built from <bellwether/node.hpp>.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace bellwether::abi {
struct Entry;
}

namespace tools {

// A shared object stays loaded. Throws BadInput.
const bellwether::abi::Entry& load_node(const std::string& path);

// Some loaded object has changed one of its global or static variables.
bool globals_have_changed();

// Completes the scenario with what its programs' files show: whether they are shared objects, and tell who leads.
// Throws BadInput. REQUIRES: it has programs, with whole paths, and no servers.
void inspect_programs(sim::Scenario& scenario);

}  // namespace tools
