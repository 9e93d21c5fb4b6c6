#include "tools/runs/report/notable_overlaps.hpp"

#include <algorithm>

namespace tools {

std::vector<sim::TwoLeaders> notable_overlaps(const Result& result) {
  constexpr core::Duration kBrief = core::Duration::ms(250);
  const sim::Scenario& scenario = *result.job.scenario;
  const core::Duration brief =
      std::min({kBrief, scenario.observe.handover, scenario.expect.two_leaders_at_most.value_or(kBrief)});
  std::vector<sim::TwoLeaders> overlaps = result.outcome.judgement.two_leaders;
  std::erase_if(overlaps, [brief](const sim::TwoLeaders& overlap) { return overlap.length() <= brief; });
  return overlaps;
}

}  // namespace tools
