// Takes all steps of one state. Where only one step is possible, as while a message arrives that nothing can happen to,
// it goes on at once: only states with a choice are copied, hashed and stored (statement merging; Holzmann: "The SPIN
// Model Checker", 2003, chapter 9). The invariants are still checked after every step.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/model.hpp"
#include "sim/explore/search_limits.hpp"
#include "sim/explore/sleep_sets.hpp"
#include "sim/explore/visited.hpp"

namespace sim {

// A state, and how the search came to it.
struct Reached {
  State state;
  core::Digest key{};       // in Visited
  Step chosen{};            // the last step that was not the only possible one
  std::uint32_t depth = 0;  // steps since the initial state
  StepSet asleep = 0;
  StepSet woken = 0;  // not 0: it was expanded before, and only these steps are missing
};

struct Expansion {
  std::vector<Reached> reached;  // those that are not visited yet; only the last one can have a violation
  std::uint64_t steps = 0;
  std::uint64_t beyond = 0;  // steps that led to an epoch above the bounds
};

class Expander {
 public:
  // REQUIRES: config outlives the expander.
  Expander(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits);

  [[nodiscard]] bool uses_sleep_sets() const { return limits_.sleep_sets && bounds_.late == Bounds::kAny; }
  [[nodiscard]] Reached initial();
  // Appends to `out`.
  void expand(const Reached& from, const Visited& visited, Expansion& out);

 private:
  [[nodiscard]] bool has_ended();
  void take_forced_steps(Reached& next, Expansion& out);
  [[nodiscard]] core::Digest key_at(std::uint32_t depth);
  [[nodiscard]] bool is_of_other_shard(const State& before);

  Bounds bounds_;
  SearchLimits limits_;
  Model model_;
  SleepSets sleep_sets_;
  Draft draft_;
  std::vector<Step> choices_, forced_;
};

}  // namespace sim
