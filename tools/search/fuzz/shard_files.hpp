// Result files of shards, and how they are merged.
#pragma once

#include <string>

#include "tools/base/shard.hpp"
#include "tools/search/fuzz/campaign_stats.hpp"
#include "tools/search/fuzz/plan.hpp"

namespace tools {

// "shard-0003-of-0008.json"
std::string shard_file_name(const Shard& shard);

// Writes the file, and replaces an older one of the same shard atomically. REQUIRES: the folder exists. Throws
// BadInput.
void write_shard(const std::string& folder, const Shard& shard, const Plan& plan, const CampaignStats& stats);

struct Merged {
  Plan plan;
  CampaignStats stats;
};

// Merges all shards in the folder. Throws BadInput if there are none, if one is missing or unreadable, or if they
// belong to different campaigns or program versions.
Merged merge_shards(const std::string& folder, const std::string& program);

}  // namespace tools
