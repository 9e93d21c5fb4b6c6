// When each fault of a run was in force, and what ended it. `heal: all`, `calm`, `restart` and the crash of a paused
// node end faults without a record for each, so rules ask this class when a fault is over.
#pragma once

#include <deque>
#include <vector>

#include "sim/hardware/network/geometry.hpp"
#include "sim/judge/verdict/bit_set.hpp"
#include "sim/judge/verdict/span.hpp"
#include "sim/scenario/faults.hpp"

namespace sim {

// One strike of a fault. `to` is when it has ended at its last node. A fault that cannot last ends as it begins.
struct FaultSpan : Span {
  // `node`: its last node has started again, or has crashed while it was paused.
  enum class End : std::uint8_t { not_yet, at_once, its_time, heal, calm, node };

  std::uint64_t item = 0;  // its place under `faults`
  const FaultType* type = nullptr;
  const Fault* fault = nullptr;                // null: the trace has come without the faults of its scenario
  Members nodes{}, senders{}, receivers{};     // as in its record
  std::vector<core::Instant> ends{};           // at each of `nodes`; a fault of links ends at all of them together
  Links links{};                               // that it still degrades
  BitSet ends_of_links{};                      // that it closes or degrades
  core::Instant due = core::Instant::never();  // when its `for` runs out; after `calm`, none does
  End ended_by = End::not_yet;

  [[nodiscard]] bool is_in_force() const { return ended_by == End::not_yet; }
  [[nodiscard]] Members nodes_in_force() const;
};

class FaultSpans {
 public:
  // REQUIRES: the scenario outlives it.
  explicit FaultSpans(const Scenario& scenario) : scenario_{scenario} {}

  // `leader`: whom that word has meant, for traces that lack the ends of a link fault.
  void on_fault(const core::Record& record, Member leader);
  void on_heal(const core::Record& record);
  // The node has crashed, or has started after it went down at that time.
  void on_crash(Member node, core::Instant at);
  void on_start(Member node, core::Instant at, core::Instant down_since);

  // One for each `fault` record, in their order. They keep their addresses.
  [[nodiscard]] const std::deque<FaultSpan>& all() const { return all_; }
  [[nodiscard]] const std::vector<FaultSpan*>& in_force() const { return in_force_; }  // the oldest first
  [[nodiscard]] bool any_in_force(FaultEffects effects) const;
  // Those that the last `fault` or `heal` record has ended, also if only at some of their nodes, or on
  // some of the links that they degrade.
  [[nodiscard]] const std::vector<FaultSpan*>& just_ended() const { return just_ended_; }
  // The last time in which faults with these effects were in force at the node without a break. It may end in the
  // future, or never.
  [[nodiscard]] Span last_trouble(Member node, FaultEffects effects) const;
  // When the last fault has ended, or will. One that lasts for good counts by when it struck.
  [[nodiscard]] core::Instant last_end() const;

 private:
  void end_others(const FaultSpan& ending);
  bool end_at_nodes(FaultSpan& span, const Members& nodes, core::Instant at, FaultSpan::End by);
  void drop_closed();

  const Scenario& scenario_;
  std::deque<FaultSpan> all_;
  std::vector<FaultSpan*> in_force_, just_ended_;
  std::vector<FaultSpan*> overtaken_;  // ended by their nodes; their `heal` record is still to come, and ends nothing
};

}  // namespace sim
