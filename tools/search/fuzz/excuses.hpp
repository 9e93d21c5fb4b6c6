// Failures that only say that the drawn faults left something untested. A search counts them, up to a bound.
#pragma once

#include "tools/search/fuzz/campaign_stats.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"

namespace tools {

// Moves such a failure to `run.excused` and notes why, or replaces it by one that it hides. May run the scenario again.
void excuse_if_untested(const sim::Scenario& scenario, const sim::Outcome& outcome, FuzzRun& run);

// With too many runs like this one, the search would pass without having tested what the file asks for.
bool is_excused_too_often(const FuzzRun& run, const CampaignStats& stats);

// How much longer the run must go on after its faults, so that a group that has never served is to blame for that.
// Zero or less: it is long enough.
core::Duration missing_time_to_start(const sim::Scenario& scenario);

// The only excuse of a file as written, which may leave all faults to the search: no leader has had to step down.
void excuse_missing_follower(const sim::Outcome& outcome, FuzzRun& run);

}  // namespace tools
