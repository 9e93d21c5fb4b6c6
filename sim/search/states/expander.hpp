// Takes all steps of some states. Where only one step is possible, as while a message arrives that nothing can happen
// to, it goes on at once: only quiet states and those with a choice are stored (statement merging; Holzmann: "The SPIN
// Model Checker", 2003, chapter 9). The invariants are still checked after every step.
#pragma once

#include <span>
#include <vector>

#include "sim/run/stepped/model.hpp"
#include "sim/search/states/search_limits.hpp"
#include "sim/search/states/sleep_sets.hpp"
#include "sim/search/states/visited.hpp"

namespace sim {

// A step that was not the only possible one. Forced steps follow it up to `depth`.
struct Choice {
  static constexpr std::size_t kNone = SIZE_MAX;
  Step step;
  std::uint32_t depth = 0;     // steps since the initial state
  std::size_t before = kNone;  // the choice before it, in the list of the search
};

// A state, and how the search came to it.
struct Reached {
  State state;
  core::Digest key{};  // in Visited
  Choice last{};
  std::size_t number = Choice::kNone;  // of `last` in the list of the search, once it is there
  bool at_rest = false, violates = false;
  StepSet asleep = 0;
  StepSet woken = 0;  // not 0: it was expanded before, and only these steps are missing
};

struct Expansion {
  std::vector<Reached> reached;  // those that are not visited yet
  std::uint64_t steps = 0;
  std::uint64_t beyond = 0;  // steps that led to an epoch above the bounds
};

class alignas(64) Expander {
 public:
  // REQUIRES: config and `shared` outlive the expander.
  Expander(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
           const Index& shared);

  [[nodiscard]] bool uses_sleep_sets() const { return limits_.sleep_sets && bounds_.late == Bounds::kAny; }
  [[nodiscard]] Model& model() { return model_; }
  [[nodiscard]] Reached initial();
  // Replaces expansion().
  void expand(std::span<const Reached> states, const Visited& visited);
  [[nodiscard]] Expansion& expansion() { return expansion_; }

 private:
  // A step to try.
  struct Branch {
    const Reached* from = nullptr;
    Step step;
    StepSet asleep = 0;  // after it
  };
  // A branch while it is followed. Nearly every step waits for memory, so several are followed in turns.
  struct Run {
    Reached reached;
    const Reached* from = nullptr;
    Pending next;
    bool counts = true;  // false: it has left the bounds, belongs to another shard, or is back at `from`
  };

  void add_branches(const Reached& from);
  void follow(std::span<Run> runs, const Visited& visited);
  void take_next(Run& run);
  bool find_forced_step(Run& run);
  void end(Run& run, const Visited& visited);
  [[nodiscard]] bool has_ended(const State& state) const;
  [[nodiscard]] core::Digest key_of(const Reached& reached) const;
  [[nodiscard]] bool is_of_other_shard(const State& before, const State& after) const;

  Bounds bounds_;
  SearchLimits limits_;
  Model model_;
  SleepSets sleep_sets_;
  std::vector<Step> steps_;
  std::vector<Branch> branches_;
  std::array<Run, 32> runs_;
  std::vector<Run*> going_;  // those that have a next step
  Expansion expansion_;
};

}  // namespace sim
