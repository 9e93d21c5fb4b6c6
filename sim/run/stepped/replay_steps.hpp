// Runs a scenario that has `steps:`. A group with a leader takes one step after another, a millisecond apart.
#pragma once

#include <span>

#include "sim/run/record/outcome.hpp"

namespace sim {

// Like replay(). Steps that are not possible are skipped, and a note of the judgement says how many. The run ends with
// the last step, or with the first one that violates an invariant of the Ghost. If the judge has not found a violation
// by then, that one is recorded as if the step's node had reported it. Messages in flight at the end are neither
// received nor dropped. REQUIRES: the scenario has steps, and Model can take its group.
Outcome replay_steps(const Scenario& scenario, std::uint64_t seed, std::span<core::RecordSink* const> sinks = {});

}  // namespace sim
