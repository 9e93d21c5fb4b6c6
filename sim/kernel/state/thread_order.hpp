// How the seed schedules the threads of a program, after Burckhardt, Kothari, Musuvathi and Nagarakatte: "A Randomized
// Scheduler with Probabilistic Guarantees of Finding Bugs", ASPLOS 2010. Of the threads that can run, the one with the
// highest random priority does. At a few random points, which are system calls and clock reads, the running thread is
// held back and gets a new priority. Being held takes virtual time, so the next message can overtake it.
//
// The draws of one step depend only on the seed and its time. So to narrow `from` and `until` keeps the other switches.
#pragma once

#include <cstdint>

#include "core/base/rng.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools::program {

class ThreadOrder {
 public:
  static constexpr std::int64_t kNoSwitch = INT64_MAX;

  ThreadOrder(const sim::ThreadSwitches& switches, std::uint64_t seed) : switches_{switches}, seed_{seed} {}

  // The program runs at this time. Returns at which point from now the first switch comes.
  std::int64_t begin_step(core::Instant now);
  // Otherwise threads run in the order in which they became ready, each until it waits.
  [[nodiscard]] bool is_random() const { return random_; }

  // In this step a thread gives way at once to one of higher priority that it wakes or creates. That costs many stops
  // where both want the same lock, so not all steps do.
  [[nodiscard]] bool hands_over() const { return hands_over_; }

  // REQUIRES: is_random().
  std::int64_t points_to_next_switch();
  core::Duration stall();
  bool one_in(std::uint64_t many) { return draws_.below(many) == 0; }
  std::uint64_t priority() { return draws_.next(); }

 private:
  sim::ThreadSwitches switches_;
  std::uint64_t seed_;
  core::Rng draws_{0};
  core::Instant step_ = core::Instant::never();
  bool random_ = false, hands_over_ = false;
};

}  // namespace tools::program
