// Which members a group may pass over when it chooses its leader, although they are the highest. `bully` excuses
//  - a troubled member, whose links are bad;
//  - a late member: a quorum of the others waits more than half of `heartbeat_interval` for its answer and sync, and
//    needs at most half of that time for a round trip and a sync among themselves, or nine tenths of a time above
//    the whole interval. Or no quorum is sure to answer its claim before that times out;
//  - a member whose links to a quorum lose more than 10%, or may take that half interval and by their median take twice
//    as long as those of another member. The longest times would hide that where all latencies have a long tail;
//  - a member with a slow disk, if the leader's is quick, even where no quorum can do without the member;
//  - a member that lacks much of the log: it has not delivered what another one had delivered two
//    heartbeat intervals before. Once it has caught up, it gets `settle` to take over.
// Such a member may lead as well. Nothing here depends on what the nodes say about each other.
#pragma once

#include <vector>

#include "sim/check/history.hpp"
#include "sim/check/time_limits.hpp"
#include "sim/check/well_quorum.hpp"

namespace sim {

class Fitness {
 public:
  // REQUIRES: everything given outlives it.
  Fitness(const WellQuorumFinder::Sources& sources, const History& history);

  void on_state(const core::Record& record);  // deliver, snapshot; after the history knows it

  void begin_period();

  // In this period: see troubled_members().
  [[nodiscard]] const BitSet& troubled() const { return troubled_; }
  [[nodiscard]] bool majority_is_troubled() const { return majority_is_troubled_; }
  [[nodiscard]] bool is_slow(Member member) {
    return troubled_.has(member) || is_late(member) || is_usually_worse(member);
  }
  // A sync takes it more than half of `heartbeat_interval`, or a quarter if snapshots keep the disk busy. It takes the
  // leader half as long at most.
  [[nodiscard]] bool has_slower_disk(Member member, Member leader) const;
  // How long an event waits for the member's disk before it is delivered there: up to four syncs, one after the other.
  [[nodiscard]] Duration writing_time(Member member) const { return conditions_.sync(member) * 4; }
  // Each snapshot waits for the member's disk before the next entries are delivered: after a burst on a slow disk that
  // can take long. Returns the last event, up to `last`, before which all snapshots can be written by then.
  [[nodiscard]] EventIndex deliverable(Member member, core::Instant by, EventIndex last) const;
  // How long the largest event of the scenario is on its way: to the leader and from there to all, each with a repeat.
  // Large events form no queue, so a troubled leader may keep the lead and carry them at its own speed.
  [[nodiscard]] Duration transfer_time(Member leader) const;
  // How long the member needs to fetch two events of the load, which were under way when it claimed; at most as long as
  // its claim waits for them.
  [[nodiscard]] Duration fetching_time(Member member) const;
  // How long the thinnest link needs for all entries that any of these members has lacked in this period.
  [[nodiscard]] Duration queueing_time(const BitSet& members) const;
  // The last time at which the member lacked much of the log; `now` if it still does. But no later than it must have
  // caught up, in a period that has been settled since `settled`.
  [[nodiscard]] core::Instant lagged_at(Member member, core::Instant settled, core::Instant now) const;

 private:
  enum class RoundTrip : std::uint8_t { median, longest };

  [[nodiscard]] Duration pace_of(Member member, RoundTrip which);
  [[nodiscard]] bool is_late(Member member);
  [[nodiscard]] bool is_usually_worse(Member member);
  [[nodiscard]] WellQuorum worst_link_of(Member member) const;

  const Scenario& scenario_;
  const Electorate& electorate_;
  const Connectivity& connectivity_;
  Conditions& conditions_;
  const History& history_;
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
