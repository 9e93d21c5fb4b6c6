// Tells the first election apart from the later times without a leader, and failovers from the rest of these.
#pragma once

#include <vector>

#include "sim/check/verdict.hpp"

namespace sim {

// From the judgement's `leaderless` and `without_quorum`. `terms`: when nodes began to lead; `struck`: when faults
// struck and nodes stopped; `hung`: the failovers from leaders whose disks hung. All ascend.
void add_later_gaps(Judgement& judgement, const std::vector<core::Instant>& terms,
                    const std::vector<core::Instant>& struck, const std::vector<Span>& hung, core::Instant ended);

}  // namespace sim
