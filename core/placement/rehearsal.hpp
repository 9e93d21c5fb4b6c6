// Idle links say nothing about their bandwidth. So a node that may take the lead *rehearses*: for a few rounds, its
// probes carry the load to all voters. This says when they do.
#pragma once

#include <algorithm>

#include "core/placement/lag_constants.hpp"

namespace core {

class Rehearsal {
 public:
  // `urgent`: the group may be waiting for it, so its first try has the whole load. All others begin small.
  Rehearsal(std::uint64_t load, bool urgent) : load_{load}, step_{urgent ? UINT64_MAX : lag::kFirstStep} {}

  // With each heartbeat. `well`: the node's lag is within its limit. A pass is void if the load has outgrown it.
  void advance(bool well, std::uint64_t load) {
    if (!well && state_ != State::resting) {
      enter(State::resting, rest_);
      rest_ = std::min(rest_ * 2, lag::kLongestRest);
      step_ = lag::kFirstStep;
      return;
    }
    if (state_ != State::resting && load > (load_ * lag::kHeadroom) + lag::kOverhead) {
      load_ = load;
      enter(State::trying, lag::kLoadedRounds);
      return;
    }
    if (is_loaded() && step_ < load) {
      step_ *= 2;
      return;
    }
    left_ = std::max(left_ - 1, 0);
    if (left_ > 0 || !well) return;
    if (is_loaded()) {
      enter(State::passed, lag::kLongestRest);
      rest_ = 1;
    } else {
      load_ = load;
      const int rounds = std::max(lag::kLoadedRounds, rest_ / 2);  // after many failures, two could be chance
      enter(state_ == State::passed ? State::renewing : State::trying, rounds);
    }
  }

  [[nodiscard]] std::uint64_t part_of(std::uint64_t load) const { return std::min(load, step_); }
  [[nodiscard]] bool is_loaded() const { return state_ == State::trying || state_ == State::renewing; }
  [[nodiscard]] bool is_resting() const { return state_ == State::resting; }
  [[nodiscard]] bool has_passed() const { return state_ == State::passed || state_ == State::renewing; }

 private:
  enum class State : std::uint8_t {
    trying,    // with the load
    passed,    // without it, while the pass holds
    renewing,  // with it again
    resting,   // without it, after a failure, and until the lag is within the limit again
  };

  void enter(State state, int length) {
    state_ = state;
    left_ = length;
  }

  std::uint64_t load_;  // when it last began to carry it
  std::uint64_t step_;  // the most of it that the next round carries
  State state_ = State::trying;
  int left_ = lag::kLoadedRounds;  // heartbeats in this state
  int rest_ = 1;                   // after the next failure
};

}  // namespace core
