// The state that a node must not lose, and the records that change it. The runtime keeps one PersistentState for each
// node on a disk: it applies each WriteAheadRecord once that is durable, and gives the whole to the node that starts
// again.
#pragma once

#include <deque>
#include <variant>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/event/event.hpp"
#include "core/group/crash_vector.hpp"
#include "core/order/log.hpp"
#include "core/order/snapshot.hpp"

namespace core {

// The node obeys no lower epoch any more. `to` has its vote in this one; kNobody: it has no vote left.
struct PromiseMade {
  Epoch epoch = 0;
  Member to = kNobody;
};
// The log is cut so that it ends before the first of `entries`, then these are appended.
struct LogWritten {
  std::vector<Entry> entries;  // not empty, consecutive
};
// A snapshot was taken or received. The log now begins after `base`, which is its place or an earlier one.
struct SnapshotTaken {
  SnapshotRef snapshot;
  Point base;
};
// The node accepted an event of its own.
struct EventAccepted {
  EventRef event;
};
// The node's own events up to this number are decided: delivered or rejected.
struct EventsDecided {
  std::uint64_t number = 0;
};
// How long the node must see a quorum before it takes leadership from a live lower node.
struct TakeoverBackoffSet {
  Duration takeover_backoff;
};
// A member has lost its memory and began again with this incarnation.
struct MemoryLost {
  Member member = kNobody;
  std::uint64_t incarnation = 0;
};
// This node had lost its memory and takes part again.
struct Recovered {};

using WriteAheadRecord = std::variant<PromiseMade, LogWritten, SnapshotTaken, EventAccepted, EventsDecided,
                                      TakeoverBackoffSet, MemoryLost, Recovered>;

struct PersistentState {
  Epoch promised = 0;
  Member vote = kNobody;
  SnapshotRef snapshot;           // null: none yet
  Log log;                        // begins at the snapshot or before it
  std::deque<EventRef> pending;   // own events not yet decided, ascending
  std::uint64_t last_number = 0;  // of the newest own event
  Duration takeover_backoff{};    // zero: never set
  CrashVector crashes;            // as far as known, of this node too
  bool recovering = false;        // it has lost its memory and does not take part yet
  // The last entry that any of its processes has delivered. No record changes it: the runtime notes it before each
  // delivery, and need not wait for a sync. It counts only if the log has this entry.
  Point delivered{};

  // The state of a node that has lost everything: it begins again with this incarnation (2 or more) and must recover.
  static PersistentState forgotten(Member self, std::uint64_t incarnation);

  // The events that the node has accepted after `known`, in order; all of them if `known` is from before it lost its
  // memory. It may have crashed before it could log them. They are pending, or in the log already where one node is a
  // quorum.
  [[nodiscard]] std::vector<EventRef> accepted_after(Member self, EventId known) const;

  // The snapshot contains the entries up to here.
  [[nodiscard]] Seq applied() const { return snapshot == nullptr ? 0 : snapshot->state.at.seq; }

  void apply(const WriteAheadRecord& record);
};

}  // namespace core
