// A state that is changed in place, step by step. Most steps end in a state that is known already. So a draft keeps its
// memory for the next try, and computes fingerprints only when they are asked for.
#pragma once

#include <array>
#include <memory>

#include "sim/explore/state.hpp"
#include "sim/scenario/step.hpp"

namespace sim {

class Draft {
 public:
  void start_from(const State& state);

  // The fingerprints of its processes are out of date.
  [[nodiscard]] State& state() { return state_; }
  // A process that no other state shares.
  Process& edit(core::Member member);

  [[nodiscard]] core::Digest fingerprint();
  // A copy that stays as it is.
  [[nodiscard]] State finish();

 private:
  void update_fingerprints();

  State state_;
  std::array<std::shared_ptr<Process>, kMostExplored> own_;  // by member; part of the state once it is edited
  std::array<bool, kMostExplored> edited_{};                 // since its fingerprint was computed
};

}  // namespace sim
