// What led to a violation by programs or servers. Their protocol is unknown, so no fault is left out.
#pragma once

#include "tools/runs/explain/branches.hpp"

namespace tools {

// The faults, the messages that were lost or duplicated, and what the nodes printed before each record of the evidence.
// Then the same for the senders of the deciding messages.
// `violation`: kNoRecord for an expectation.
std::vector<Branch> program_branches(const CausalGraph& graph, RecordIndex violation, core::Instant at,
                                     const sim::Scenario& scenario);

}  // namespace tools
