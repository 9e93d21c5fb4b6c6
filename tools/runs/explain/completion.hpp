// The record that completed a violation by programs or servers. `explain` goes back from it, and `debug` stops in the
// call that made it.
#pragma once

#include "sim/scenario/scenario.hpp"
#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

struct Completion {
  // The records that contradict each other, ascending. If what a node did has no record of its own, as with an exit or
  // a malformed line, the violation's record stands for it. A rule that is judged at the end of the run gets that
  // by setting `happened`.
  std::vector<RecordIndex> evidence{};
  std::string why_none{};  // if there is no evidence

  [[nodiscard]] RecordIndex record() const { return evidence.empty() ? kNoRecord : evidence.back(); }
};

// `violation`: kNoRecord for an expectation.
Completion completion_of(const CausalGraph& graph, RecordIndex violation, const sim::Scenario& scenario);

}  // namespace tools
