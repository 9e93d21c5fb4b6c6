// What has struck the group at an instant, as the end of a sentence about the failover that began then.
#pragma once

#include <string>

#include "sim/judge/facts/run_facts.hpp"

namespace tools {

// "n3 was isolated". Of several causes, the stop of the leader is told; else the first node, and else the first fault.
std::string cause_of_failover(core::Instant at, const sim::RunFacts& run);

}  // namespace tools
