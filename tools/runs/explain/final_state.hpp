// How the nodes stand when `no-recovery` fails. No single record completes that failure.
#pragma once

#include <vector>

#include "tools/runs/explain/branches.hpp"

namespace tools {

// `end`: of the records that count.
std::vector<Branch> final_state(const CausalGraph& graph, RecordIndex end, const sim::Scenario& scenario);

}  // namespace tools
