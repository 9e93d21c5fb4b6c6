// One simulated machine: its process, its clock, its disk, and the inputs that it could not handle yet.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "core/base/prefetch.hpp"
#include "sim/hardware/machine/clock.hpp"
#include "sim/hardware/machine/disk.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/world/actor.hpp"
#include "sim/run/world/effect_batch.hpp"
#include "sim/run/world/target_resolver.hpp"

namespace sim {

struct QueuedSubmission {
  std::uint32_t load = 0;    // index of the load in the workload
  std::uint64_t number = 0;  // of this submission among those of the load, from 1
  core::Submission event;
};

// Inputs that arrived while the host was paused, and messages of the node to itself. They are handled in the order of
// the members.
struct HostBacklog {
  bool start = false;                     // Node::start() has not been called yet
  bool timers = false;                    // a timer ran out
  bool leave = false;                     // the node was asked to leave the group
  std::vector<Member> removals;           // members that the node shall ask to remove
  std::vector<std::uint32_t> operations;  // see Machines::operate()
  std::deque<core::Message> own_messages;
  std::vector<Due> arrivals;  // messages, broken connections and reports of devices, oldest first
  std::size_t handled = 0;    // arrivals before this index have been handled
  std::deque<QueuedSubmission> submissions;

  [[nodiscard]] bool empty() const {
    return !start && !timers && !leave && removals.empty() && operations.empty() && own_messages.empty() &&
           handled == arrivals.size() && submissions.empty();
  }
};

// What a heartbeat needs of it comes first, in one cache line.
struct alignas(core::kCacheLine) SimulatedHost {
  NodeStatus status;
  std::unique_ptr<Actor> node;  // null while the process is down
  Clock clock;
  core::Instant next_wakeup = core::Instant::never();  // earliest wake-up in the timeline that counts, in true time
  std::uint64_t incarnation = 0;                       // number of the latest process, from 1; 0: it never started
  core::Duration wall_clock_ahead;                     // how wrong its time of day is
  Disk disk;
  bool left = false;                // the node stops because it has left the group
  core::EventId last_submitted;     // from its newest `submit` record
  std::uint64_t awaited_sync = 0;   // insertion number of the disk sync in progress; 0: none
  core::Instant sync_due;           // of that sync
  std::deque<EffectBatch> waiting;  // steps with effects that wait for syncs or a pause, oldest first
  std::size_t all_written = 0;      // so many of them, from the front, have written all they can
  HostBacklog backlog;
  std::uint64_t kill_event = 0, restart_event = 0;  // insertion numbers, by `terminate` and `restart_after`; 0: none
  std::uint64_t hand_over_event = 0;                // likewise: the next look at a built-in node that is to stop

  [[nodiscard]] bool accepts_input() const { return status.state == ProcessState::up; }
};

}  // namespace sim
