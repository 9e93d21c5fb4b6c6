// How long a group needs by its timers, and so how long the judge waits if a scenario has no `expect.settle`.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// The silence after which a peer with regular heartbeats is suspected.
Duration detection_time(const core::Timing& timing);

// From the failure of a leader until another node leads, if no message is lost.
Duration failover_time(const core::Timing& timing);

// Three election timeouts.
Duration shortest_settle(const core::Timing& timing);

// The longest of shortest_settle(), three failovers and 15 s.
Duration default_settle(const core::Timing& timing);

// The same, but shorter if the scenario would fail because it leaves no settled period to judge.
Duration default_settle(const Scenario& scenario);

// How long a run of programs or servers may go on after its `duration`.
Duration overtime_limit(const Expect& expect);

}  // namespace sim
