// How long fail-overs and acknowledgements took in one run.
#pragma once

#include "tools/jobs/campaign.hpp"
#include "tools/statistics/distribution.hpp"

namespace tools {

struct RunTimes {
  // From a fault that leaves a connected majority without a leader until it has one again, or is no majority any more,
  // or the run ends. The first election and takeovers are no fail-overs.
  Distribution failover;
  // From the first `submit` of an event to its first `ack`; of programs, from a request to its answer or timeout.
  Distribution ack;
};

// The same runner, whose results have their `times`.
Runner with_times(Runner runner);

}  // namespace tools
