// Runs the jobs of the `live` command: creates the directory for the data of the nodes, and keeps it when the run
// fails.
#pragma once

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// Throws BadInput if only the simulator can play a scenario, and else warns of what will not be tested. Skips scenarios
// of programs and servers.
void check_playable(const std::vector<sim::Scenario>& scenarios);

// REQUIRES: options outlive the runner.
Runner live_runner(const RunOptions& options);

}  // namespace tools
