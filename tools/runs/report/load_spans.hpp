// When the loads of a scenario run, for its story and its diagram.
#pragma once

#include <vector>

#include "sim/judge/verdict/verdict.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

// The times in which any load runs; ascending, with pauses between them. Single events and requests are no load.
std::vector<sim::Span> load_spans(const sim::Scenario& scenario);

// One for each of these that is over before `end`.
std::vector<StoryLine> load_end_lines(const sim::Scenario& scenario, core::Instant end);

}  // namespace tools
