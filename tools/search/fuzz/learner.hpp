// Chooses the scenarios of a campaign by what its runs have reached. For each feature it keeps the cheapest run that
// had it. It goes back to a feature that few runs have had, by replaying that run, and strikes with new faults there
// (Ecoffet, Huizinga, Lehman, Stanley, Clune: "First return, then explore", Nature 590, 2021). The other runs are new,
// and most of them small. Most runs end as soon as the group has recovered from the faults.
//
// It learns only between rounds, so what it draws does not depend on the number of threads.
#pragma once

#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "sim/scenario/node_traits.hpp"
#include "sim/search/random/random.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"
#include "tools/search/fuzz/variants.hpp"

namespace tools {

class Learner {
 public:
  static constexpr std::size_t kRound = 200;  // runs

  // Null: the campaign has no scenario. REQUIRES: `base` outlives the learner.
  explicit Learner(const Variants* base) : base_{base} {}

  // Runs of programs take long, so it learns sooner.
  [[nodiscard]] std::size_t round() const {
    return base_ != nullptr && node_traits(base_->all().front().given).are_processes ? kRound / 10 : kRound;
  }

  // It is to be run with its own seed. Several threads may draw at once, also during note().
  [[nodiscard]] Drawn draw(std::uint64_t seed) const;
  void note(FuzzRun run) { noted_.push_back(std::move(run)); }
  // From now on draw() knows the runs that were noted.
  void end_round();

 private:
  // How to reach a feature again.
  struct Way {
    std::uint32_t feature = 0;
    std::shared_ptr<const sim::Scenario> scenario;
    sim::RecordPlace place;
    std::uint64_t events = 0;  // of the whole run: what it costs
  };
  struct Feature {
    std::uint64_t runs = 0;          // that had it
    std::optional<std::size_t> way;  // in ways_; empty: none is known
  };

  [[nodiscard]] sim::Scenario draw_new(sim::Random& random) const;
  [[nodiscard]] const Way& draw_way(sim::Random& random) const;
  void learn(const FuzzRun& run);

  const Variants* base_;
  bool first_round_ = true;                              // it has only the cheapest runs, which find most errors
  std::unordered_map<std::uint32_t, Feature> features_;  // only looked up: its order decides nothing
  std::vector<Way> ways_;
  std::vector<FuzzRun> noted_;
};

}  // namespace tools
