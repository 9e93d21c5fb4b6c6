// The report of a campaign, as text, as JSON and for CI. It does not depend on threads or shards.
#pragma once

#include <string>

#include "core/json/json.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/report/junit.hpp"
#include "tools/search/fuzz/campaign_stats.hpp"
#include "tools/search/fuzz/plan.hpp"

namespace tools {

struct Campaign {
  const Plan& plan;
  const CampaignStats& stats;
  std::string folder;   // of the saved failures
  std::string program;  // the command as the user typed it
  bool complete = true;
};

std::string fuzz_text(const Campaign& campaign, const Style& style, bool details = false);
Json fuzz_json(const Campaign& campaign);
// A case for each kind of failure, under the name of its saved file. Without failures, one for the whole search.
JunitSuite fuzz_suite(const Campaign& campaign);

// The command that repeats one run of the campaign.
std::string repeat_fuzz(const std::string& program, const Plan& plan, std::uint64_t seed);

}  // namespace tools
