// What was submitted, where each event stands in the total order, and what the state of each node contains. The history
// collects and judges nothing. OrderChecker and DurabilityChecker use it before the present record is added, all others
// after.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/trace/record.hpp"
#include "sim/judge/facts/backlog.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

using EventIndex = std::uint32_t;  // events are numbered in the order in which they are first seen, from 1; 0: none

struct EventFacts {
  core::EventId id;
  std::uint32_t origin = 0;         // number of the event's origin; the members come first
  core::Member by = core::kNobody;  // the node that submitted it
  core::Instant submitted = core::Instant::never();
  core::Instant delivered = core::Instant::never();  // for the first time
  std::uint64_t causes = 0;                          // fingerprint of depends_on as submitted
  core::Seq seq = 0;           // its number in the total order, from its first delivery; 0: not delivered yet
  core::Epoch epoch = 0;       // of that delivery
  core::Seq acked = 0;         // the number in its acknowledgement; 0: not acknowledged
  EventIndex rejected_by = 0;  // the entry that rejects it
  bool refused = false;        // its submitter was told that it is rejected
  bool is_copy = false;        // of the request of a client of a load
  bool forgotten = false;      // its node lost its memory before the event was decided there, so it may be lost
  [[nodiscard]] bool was_submitted() const { return submitted != core::Instant::never(); }
};

std::uint64_t fingerprint(const std::vector<core::EventId>& ids);

class History {
 public:
  explicit History(std::size_t members, bool orders_may_differ = false);

  // Then the number of an event is only that of its first delivery, and says nothing about other nodes.
  [[nodiscard]] bool orders_may_differ() const { return orders_may_differ_; }

  EventIndex index_of(core::EventId id);                  // adds the event if it is new
  [[nodiscard]] EventIndex find(core::EventId id) const;  // 0 if it is unknown
  [[nodiscard]] EventFacts& facts(EventIndex event) { return facts_[event]; }
  [[nodiscard]] const EventFacts& facts(EventIndex event) const { return facts_[event]; }
  [[nodiscard]] std::size_t members() const { return nodes_.size(); }

  // The event that was first delivered at number `seq`.
  [[nodiscard]] EventIndex at(core::Seq seq) const { return order_.get(seq); }
  // The event at the lowest number above `seq`; servers may leave numbers unused. 0: there is none.
  [[nodiscard]] EventIndex first_after(core::Seq seq) const;
  // The number that `node` delivers next if it leaves no gap.
  [[nodiscard]] core::Seq next(core::Member node) const { return nodes_[node].next; }
  // The highest number that the node has ever delivered, and that any node had by some time.
  [[nodiscard]] core::Seq reached(core::Member node) const { return nodes_[node].reached; }
  [[nodiscard]] core::Seq reached_by(core::Instant at) const;
  // The event is part of the node's state: delivered in this incarnation, or contained in the state that it started
  // with.
  [[nodiscard]] bool holds(core::Member node, EventIndex event) const { return nodes_[node].held.has(event); }
  [[nodiscard]] const BitSet& held(core::Member node) const { return nodes_[node].held; }
  [[nodiscard]] bool holds(core::Member node, core::EventId id) const;
  // The same without the events in whose place the node has delivered others since.
  [[nodiscard]] BitSet order_at(core::Member node) const;
  // It has lost its memory, and has got no state since.
  [[nodiscard]] bool is_blank(core::Member node) const { return nodes_[node].is_blank; }
  // The number at which the event is part of the node's state; 0: it is not.
  [[nodiscard]] core::Seq place(core::Member node, EventIndex event) const;
  // The node has delivered the event or its rejection.
  [[nodiscard]] bool decided(core::Member node, EventIndex event) const;
  // The highest event number that the node has delivered from this event's origin.
  [[nodiscard]] std::uint64_t last_of_origin(core::Member node, EventIndex event) const;

  // The events submitted up to `latest` at one of `nodes`, without forgotten ones. A program accepts an event by its
  // acknowledgement.
  [[nodiscard]] BitSet accepted(core::Instant latest, const BitSet& nodes) const;
  // The events of `due` that are not decided at the node.
  [[nodiscard]] std::vector<EventIndex> undecided(core::Member node, const BitSet& due) const;

  [[nodiscard]] const Backlog& backlog() const { return backlog_; }

  void submit(const core::Record& record, EventIndex event);
  void deliver(const core::Record& record, EventIndex event);
  // The node has lost its memory, and with it those of its own events that were neither acknowledged nor decided there.
  void forget(core::Member node);
  // The node's state is now that after number `applied`: at each number what the node delivered itself, or else what
  // was first delivered there by any node. Returns the first number up to `applied` that no node ever delivered, if
  // any.
  std::optional<core::Seq> restore(core::Member node, core::Seq applied);

 private:
  struct Node {
    core::Seq next = 1, reached = 0;
    bool is_blank = false;
    BitSet held;
    std::map<core::Seq, EventIndex> different;  // its deliveries that differ from `order_`
    std::vector<std::uint64_t> last;            // by origin: the highest event number delivered
  };

  std::uint32_t origin_of(core::EventId id);
  void hold(Node& node, EventIndex event);

  std::vector<EventFacts> facts_;                        // by EventIndex
  std::vector<GrowingTable<EventIndex>> origins_;        // by origin, then number
  std::map<std::uint64_t, std::uint32_t> more_origins_;  // number of the origins that are not a member's first one
  GrowingTable<EventIndex> order_;                       // the total order: event by number
  std::vector<Node> nodes_;
  Backlog backlog_;
  bool orders_may_differ_;
};

}  // namespace sim
