// The evidence for a failed expectation: the story until it failed, and the records that it is about.
#pragma once

#include "tools/runs/explain/explain.hpp"

namespace tools {

std::vector<ExplanationThread> threads_of(const sim::Evidence& evidence, const CausalGraph& graph,
                                          const sim::Scenario& scenario);

// The last delivery of each node, the oldest first. Of a large group, only that of the nodes that stopped first.
ExplanationThread last_deliveries(const CausalGraph& graph, const sim::Scenario& scenario);

// The first few events whose ids are in the complaint of `expect.command`.
std::vector<core::EventId> events_named_in(const std::string& text, const CausalGraph& graph,
                                           const sim::Scenario& scenario);

}  // namespace tools
