// The times in which two running nodes both lead, whatever their epochs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// Each node that ceases to be a running leader adds one: that with the oldest other leader, which is its longest.
class LeaderOverlaps {
 public:
  void on(const core::Record& record);
  // For built-in nodes, after each disturbance. One whose disk hangs cannot step down, as if it were paused.
  void on_disks(const Connectivity& connectivity, std::size_t nodes, core::Instant at);
  void end(core::Instant at);

  [[nodiscard]] const std::vector<TwoLeaders>& all() const { return overlaps_; }
  // REQUIRES: the scenario has `expect.two_leaders_at_most`.
  [[nodiscard]] Expectation answer(const Scenario& scenario) const;

 private:
  void end_term(Member node, core::Instant at);

  RunningLeaders leaders_;
  std::vector<TwoLeaders> overlaps_;
  bool any_led_ = false;
  bool any_hung_ = false;
};

std::optional<TwoLeaders> longest_of(const std::vector<TwoLeaders>& overlaps);

// "n5 and n2 both led for 17.764 s, from 12.435 s"
std::string text_of(const TwoLeaders& overlap, const core::Config& group);

}  // namespace sim
