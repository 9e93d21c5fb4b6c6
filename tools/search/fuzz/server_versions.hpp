// Which servers a failure was found in.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace tools {

// Lines for the comment of a saved file: the SHA-256 of each file that a server's command names, and what each program
// answers to --version on a simulated computer. "": it has no servers. REQUIRES: its programs are attached.
std::string server_versions(const sim::Scenario& scenario);

}  // namespace tools
