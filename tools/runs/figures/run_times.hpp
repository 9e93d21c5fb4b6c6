// What it takes the records of a run to measure: how long events took to reach all nodes, and more. What clients
// have felt is in client_waits.hpp.
#pragma once

#include "tools/runs/figures/distribution.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

struct RunTimes {
  // From the first `submit` of an event, or from the first leader, until all nodes have it that ran then and have not
  // crashed since.
  Distribution delivery;
  std::uint64_t undelivered = 0;  // the events for which that wait had not ended with the run
  // In the causal buffer of a leader, by the `release` records.
  Distribution held;
  core::Duration uptime;         // of all nodes together, from each start to the next crash
  std::uint64_t taken_back = 0;  // suspicions that ended with no restart of either node
};

// The same runner, whose results have their `times`.
Runner with_times(Runner runner);

}  // namespace tools
