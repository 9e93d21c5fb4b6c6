// Runs the jobs of the `live` command: creates the directory for the data of the nodes, and keeps it when the run
// fails.
#pragma once

#include "tools/jobs/campaign.hpp"

namespace tools {

// Throws BadInput if a scenario has something that only the simulator can do.
void check_playable(const std::vector<sim::Scenario>& scenarios);

// REQUIRES: options outlive the runner.
Runner live_runner(const RunOptions& options);

}  // namespace tools
