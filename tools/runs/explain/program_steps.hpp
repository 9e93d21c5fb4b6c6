// What led to a violation by programs. Only their test knows what they should have done, so it names the requests that
// contradict each other; the records tell which faults and messages led there.
#pragma once

#include <optional>

#include "tools/runs/explain/explain.hpp"

namespace tools {

// nullopt: the violation is about no requests.
std::optional<ExplanationThread> thread_of_requests(const CausalGraph& graph, RecordIndex violation,
                                                    const sim::Scenario& scenario);

}  // namespace tools
