// The runs of a search in programs or servers. One that sends far more messages than its siblings is stopped.
#pragma once

#include <functional>
#include <mutex>

#include "tools/search/fuzz/fuzz_run.hpp"
#include "tools/search/fuzz/variants.hpp"

namespace tools {

// Several threads may use it. No result depends on their order, or on which other seeds have run.
class TestRuns {
 public:
  // Draws a scenario of the same variant as the given one, for a seed.
  using Sibling = std::function<sim::Scenario(const sim::Scenario&, std::uint64_t)>;
  explicit TestRuns(Sibling sibling) : sibling_{std::move(sibling)} {}

  // As run_drawn(). A run fails only if it does so with fresh starts.
  std::optional<FuzzRun> run(Drawn drawn, std::uint64_t seed, bool twice);

  // The first run of a search. If it passes and a probe has failed, the repetition of that failure takes its place.
  std::optional<FuzzRun> run_first(Drawn drawn, std::uint64_t seed, bool twice, const Variants& variants);

  // As run_drawn(), but a storm of messages is stopped.
  std::optional<FuzzRun> run_within_limit(const Drawn& drawn, std::uint64_t seed, bool twice);

  // By seed: the runs that Ctrl-C has ended. REQUIRES: no run is in progress.
  [[nodiscard]] const std::map<std::uint64_t, sim::Scenario>& unfinished() const { return unfinished_; }

 private:
  enum class Siblings : bool { if_measured, measure };

  std::uint64_t limit_for(const Drawn& drawn, Siblings siblings);

  Sibling sibling_;
  std::mutex mutex_;
  // Messages for each second and pair of nodes, by the values of the variant.
  std::map<std::vector<std::string>, std::optional<double>> usual_rates_;
  std::map<std::uint64_t, sim::Scenario> unfinished_;
};

}  // namespace tools
