// The evidence for a violation: the records that contradict each other.
#pragma once

#include <vector>

#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

// REQUIRES: `violation` is a `violation` record. Ascending; the judge found the violation at the last one. Empty if no
// single record is to blame (bully, liveness).
std::vector<RecordIndex> evidence_for(const CausalGraph& graph, RecordIndex violation);

}  // namespace tools
