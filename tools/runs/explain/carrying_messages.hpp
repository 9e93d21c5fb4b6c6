// The messages by which the events of a violation came to the programs. They are known by the text of their events.
#pragma once

#include <vector>

#include "tools/runs/explain/branches.hpp"

namespace tools {

// For each event that the evidence delivers or acknowledges: the first message of each type that brought it to a node.
Branch carrying_messages(const CausalGraph& graph, const std::vector<RecordIndex>& evidence,
                         const sim::Scenario& scenario);

}  // namespace tools
