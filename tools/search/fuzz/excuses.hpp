// Failures that only say that the drawn faults left something untested. A search counts them, up to a bound.
#pragma once

#include "tools/search/fuzz/campaign_stats.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"

namespace tools {

// Moves such a failure to `run.excused`, and notes why.
void excuse_if_untested(const sim::Outcome& outcome, FuzzRun& run);

// With too many runs like this one, the search would pass without having tested what the file asks for.
bool is_excused_too_often(const FuzzRun& run, const CampaignStats& stats);

}  // namespace tools
