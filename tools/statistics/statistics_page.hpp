// The report of many runs: fail-over and acknowledgement times over all seeds, as percentiles and plots.
#pragma once

#include <span>
#include <string>
#include "tools/explain/seed_results.hpp"
#include "tools/statistics/distribution.hpp"

namespace tools {

struct TimesOverSeeds {
  Distribution all;
  core::Duration longest;
  std::uint64_t longest_seed = 0;

  void add(const Distribution& of_run, std::uint64_t seed);
};

// Of one scenario, or one variant.
struct ScenarioResults {
  const sim::Scenario* scenario = nullptr;
  SeedResults seeds{};
  TimesOverSeeds failover{}, ack{};
};

// The variants of a file share their plots. REQUIRES: they follow each other.
std::string statistics_page(std::span<const ScenarioResults> results);

}  // namespace tools
