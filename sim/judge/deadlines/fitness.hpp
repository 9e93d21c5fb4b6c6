// What the links, disks and logs of members allow the judge to ask of them. Nothing here depends on what the nodes say
// about each other.
#pragma once

#include <vector>

#include "sim/judge/deadlines/time_limits.hpp"
#include "sim/judge/deadlines/well_quorum.hpp"
#include "sim/judge/facts/history.hpp"

namespace sim {

class Fitness {
 public:
  // REQUIRES: everything given outlives it.
  explicit Fitness(const GroupFacts& sources);

  void on_state(const core::Record& record);  // deliver, snapshot; after the history knows it

  void begin_period();

  // In this period: see troubled_members().
  [[nodiscard]] const BitSet& troubled() const { return troubled_; }
  [[nodiscard]] bool majority_is_troubled() const { return majority_is_troubled_; }
  // No disk hangs and no link is bad. Between any two of these members, a round trip with 2 kB and two syncs take at
  // most half of `heartbeat_interval`.
  [[nodiscard]] bool all_good(const BitSet& members) const;
  // How long an event waits for the member's disk before it is delivered there: up to four syncs, one after the other.
  [[nodiscard]] Duration writing_time(Member member) const { return sources_.conditions.sync(member) * 4; }
  // How long the slowest of the links and disks of these members need for the largest named event, and for the
  // entries that any of them lacks.
  [[nodiscard]] Duration transfer_time(const BitSet& members) const;
  // How long repeats may need to get through the lossiest link of these members.
  [[nodiscard]] Duration repeating_time(const BitSet& members) const { return limits_.of_repeats(worst_of(members)); }
  // The last time at which the member lacked what another one had delivered two heartbeat intervals before; `now` if it
  // still does. But no later than it must have caught up, in a period that has been settled since `settled`.
  [[nodiscard]] core::Instant lagged_at(Member member, core::Instant settled, core::Instant now) const;
  // The worst of their links and disks.
  [[nodiscard]] WellQuorum worst_of(const BitSet& members) const;

 private:
  const GroupFacts& sources_;
  WellQuorumFinder finder_;
  TimeLimits limits_;
  std::uint64_t largest_event_;  // bytes
  BitSet troubled_;
  bool majority_is_troubled_ = false;
  std::vector<core::Seq> next_at_first_;  // by member: what it had to deliver next when the period began
  std::vector<core::Instant> lagged_;     // by member: when it was last seen to lag
  core::Instant ticked_;                  // at least two heartbeat intervals lie between two ticks
  core::Seq delivered_ = 0;               // by any node: so far, at the last tick, and at the one before
  core::Seq at_tick_ = 0, before_tick_ = 0;
};

}  // namespace sim
