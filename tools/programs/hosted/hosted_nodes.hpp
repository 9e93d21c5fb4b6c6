// Nodes from <bellwether/node.hpp> that run inside this process.
#pragma once

#include "sim/programs/computer/computers.hpp"

namespace tools {

// As make_computers(). `failures`: the folder for the scenario if a node ends this process; "": the temporary one.
std::unique_ptr<Computers> make_hosted_nodes(const ComputerRun& run, const std::string& failures);

}  // namespace tools
