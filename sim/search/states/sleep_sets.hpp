// If two steps commute, one order of them is enough. A step that was taken in a state is *asleep* below the steps that
// are taken after it there, until a step comes with which it does not commute. If a state is reached again with fewer
// steps asleep, the search takes the missing ones up there. This saves steps, and leaves out no state.
// Godefroid: "Partial-Order Methods for the Verification of Concurrent Systems", 1996, chapter 5.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/stepped/enabled_steps.hpp"

namespace sim {

// Steps that may commute with others, as bits. There are members * (timers + peers) of them, which is at most 64.
using StepSet = std::uint64_t;

class SleepSets {
 public:
  SleepSets() = default;  // no two steps commute
  explicit SleepSets(std::size_t members);

  // The set that contains only this step; empty if the step commutes with no other one here.
  [[nodiscard]] StepSet set_of(const State& state, const Step& step) const;
  // The steps that stay asleep below a step: those that commute with it.
  [[nodiscard]] StepSet still_asleep(StepSet asleep, StepSet step) const;

 private:
  std::vector<Step> steps_;            // the step of each bit
  std::vector<StepSet> commute_with_;  // by bit
};

}  // namespace sim
