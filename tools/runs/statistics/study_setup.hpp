// What all runs of a scenario file have in common, so that its figures can be quoted with their assumptions.
#pragma once

#include <string>
#include <vector>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

struct StudySetup {
  struct Topic {
    std::string name;                // "network"
    std::vector<std::string> lines;  // "loss 5%; defaults: latency 1ms..10ms; varies: bandwidth"
  };

  std::string file;
  std::size_t variants = 0;
  std::vector<Topic> topics;
};

// One for each file, in the order of the jobs.
std::vector<StudySetup> setups_of(const Jobs& jobs);

// For the terminal.
std::string setup_text(const StudySetup& setup);

}  // namespace tools
