#include "tools/runs/report/notable_overlaps.hpp"

#include <algorithm>

#include "tools/runs/figures/brief_overlap.hpp"

namespace tools {

std::vector<sim::TwoLeaders> notable_overlaps(const Result& result) {
  const sim::Scenario& scenario = *result.job.scenario;
  const core::Duration brief =
      std::min({kBriefOverlap, scenario.observe.handover, scenario.expect.two_leaders_at_most.value_or(kBriefOverlap)});
  std::vector<sim::TwoLeaders> overlaps = result.outcome.judgement.two_leaders;
  std::erase_if(overlaps, [brief](const sim::TwoLeaders& overlap) { return overlap.length() <= brief; });
  return overlaps;
}

}  // namespace tools
