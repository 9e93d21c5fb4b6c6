// Writes failing runs as scenario files.
#pragma once

#include <chrono>
#include <string>

#include "tools/search/fuzz/campaign_stats.hpp"
#include "tools/search/fuzz/plan.hpp"

namespace tools {

struct SaveOptions {
  std::string folder;                                               // created when there is something to write
  std::string program;                                              // the command as the user typed it
  unsigned threads = 0;                                             // 0: one for each core
  std::optional<std::chrono::steady_clock::time_point> deadline{};  // of shrinking
};

bool can_shrink(const sim::Scenario& scenario, const std::string& signature);

void make_folder(const std::string& folder);  // if it does not exist; throws BadInput

// "bully-seed-17.yaml", "bully-as-written.yaml". Different for each failing run, so shards can share a folder. If an
// earlier search has taken it, the file gets the next free name.
std::string failure_file_name(const std::string& signature, const RunKey& run);

// Writes the scenario of a run as it was drawn, when it fails: the other runs may take hours. Does nothing if the
// statistics do not keep this run. Throws BadInput if the folder cannot be written.
void save_drawn(const Plan& plan, const SaveOptions& options, const FuzzRun& run, CampaignStats& stats);

// Returns the path of its file. Throws BadInput.
std::string save_unfinished(const SaveOptions& options, const sim::Scenario& scenario, std::uint64_t seed);

// Puts a shrunk scenario in the place of each, if the plan says so, until the deadline or Ctrl-C. A file that
// only repeats one of an earlier search gives way to that. Throws BadInput.
void finish_saved(const Plan& plan, const SaveOptions& options, CampaignStats& stats);

}  // namespace tools
