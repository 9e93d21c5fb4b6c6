// How the nodes stand when `no-recovery` fails. No single record completes that failure.
#pragma once

#include <vector>

#include "tools/runs/explain/branches.hpp"

namespace tools {

// It looks at the records before `end`.
std::vector<Branch> final_state(const CausalGraph& graph, RecordIndex end, const sim::Scenario& scenario);

}  // namespace tools
