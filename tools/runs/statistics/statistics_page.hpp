// The report of many runs. The page comes with the program (tools/web/src/study, which has the types of its data).
#pragma once

#include <span>
#include <string>

#include "tools/runs/explain/seed_results.hpp"
#include "tools/runs/figures/distribution.hpp"
#include "tools/runs/figures/figure_samples.hpp"
#include "tools/runs/statistics/study_setup.hpp"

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
  FigureSamples figures{};
};

// The variants of a file share their plots. REQUIRES: they follow each other, and each file has its setup.
std::string statistics_page(std::span<const ScenarioResults> results, std::span<const StudySetup> setups);

}  // namespace tools
