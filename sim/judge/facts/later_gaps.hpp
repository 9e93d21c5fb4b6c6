// Tells the first election apart from the later times without a leader, and failovers from the rest of these.
#pragma once

#include <vector>

#include "sim/judge/facts/strikes.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// From the judgement's `leaderless` and `without_quorum`. `terms`: when nodes began to lead; `hung`: the failovers
// from leaders whose disks hung. Both ascend.
void add_later_gaps(Judgement& judgement, const std::vector<core::Instant>& terms, const Strikes& strikes,
                    const std::vector<Span>& hung, core::Instant ended);

}  // namespace sim
