// What led to a violation, in branches: one for each record of the evidence.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"
#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

struct Branch {
  std::string title;
  RecordIndex evidence = kNoRecord;  // kNoRecord: the branch leads to no single record
  std::set<RecordIndex> records;
};

// REQUIRES: `violation` is a `violation` record. Records that several branches share are in a branch of their own, the
// first one.
std::vector<Branch> branches_to(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario);

}  // namespace tools
