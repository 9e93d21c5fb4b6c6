// What lies below the processes of a node and outlives them: the files of programs, and the sockets of servers.
// Built-in nodes have neither.
#pragma once

#include "sim/base/queue/due.hpp"
#include "sim/hardware/machine/disk.hpp"

namespace sim {

// Holds a run back to the real clock.
class Pacer {
 public:
  virtual ~Pacer() = default;
  // Until that time, or until a real process has done something. Returns how far the timeline may go.
  virtual core::Instant wait_until(core::Instant next) = 0;
  virtual void take_input() = 0;  // schedules what they have done
  [[nodiscard]] virtual Duration on_timeline(Duration real) const = 0;
};

class Hardware {
 public:
  virtual ~Hardware() = default;

  // The node's processes are gone. `writes`: what becomes of those that were not synced.
  virtual void on_crash(Member /*member*/, Disk::OnCrash /*writes*/, bool /*power_off*/) {}
  virtual void on_pause(Member /*member*/, bool /*paused*/) {}
  // The fault `rollback`: the next start finds the files as they are now; if the node is down, as before its last
  // start.
  virtual void keep_old_copy(Member /*member*/) {}
  virtual bool damage_file(Member /*member*/, const DiskFault& /*fault*/) { return false; }  // see Machines
  // Due::Kind::kernel. It may bring the node's next timer forward. A sync of its writes in the background follows.
  virtual void on_due(const Due& /*due*/) {}
  virtual Pacer* pacer() { return nullptr; }  // null: virtual time
};

}  // namespace sim
