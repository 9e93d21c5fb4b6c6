// The evidence for a failed expectation: the story until it failed, and the records that it is about.
#pragma once

#include "tools/explain/explain.hpp"

namespace tools {

std::vector<ExplanationThread> threads_of(const sim::Evidence& evidence, const CausalGraph& graph,
                                          const sim::Scenario& scenario);

// The first few events whose ids are in the complaint of `expect.command`.
std::vector<core::EventId> events_named_in(const std::string& text, const CausalGraph& graph,
                                           const sim::Scenario& scenario);

}  // namespace tools
