// The computers of a simulation, with real processes in real time.
#pragma once

#include "sim/programs/computer/computers.hpp"
#include "sim/programs/live/host.hpp"

namespace tools::live {

// As make_computers(). REQUIRES: `abilities` are from leave_host(), and outlive them; servers have namespaces.
std::unique_ptr<Computers> make_live_computers(const ComputerRun& run, const Abilities& abilities);

}  // namespace tools::live
