// The machines of a group and the links between them, as the parts see them that inject faults, submit events and
// change the membership. The simulator implements this with simulated hosts (Cluster), a live run with real processes.
#pragma once

#include <cstdint>
#include <vector>

#include "core/node/node.hpp"
#include "sim/hardware/machine/disk.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/run/world/client_lines.hpp"
#include "sim/run/world/target_resolver.hpp"

namespace sim {

// What the faults in force do to one machine.
struct MachineCondition {
  std::int32_t drift_ppm = 0;
  core::Duration wall_clock_ahead;  // a core::Node has no use for it
  Disk::Condition disk;
  bool lies = false;
};

class Machines {
 public:
  // Each of these writes its own record.
  virtual void crash(Member member) = 0;                    // REQUIRES: not down
  virtual void power_off(Member member) { crash(member); }  // likewise; only a simulation can do more
  virtual void restart(Member member) = 0;                  // REQUIRES: down
  virtual void pause(Member member) = 0;                    // REQUIRES: up
  virtual void resume(Member member) = 0;                   // REQUIRES: paused

  virtual void join(Member member) = 0;   // starts a process that joins the group. REQUIRES: down
  virtual void leave(Member member) = 0;  // asks the node to leave the group. REQUIRES: up

  // Tells all nodes that are up to ask for the removal of the member.
  virtual void remove(Member member) = 0;
  // This fault of the scenario sends SIGTERM; or, for servers, it is a `run` or an `input`. REQUIRES: not down.
  virtual void operate(Member member, std::uint32_t fault) = 0;
  virtual void kill_if_terminating(Member member) = 0;

  // Effects of faults, in force until the next call. For change_links() see Network::apply.
  virtual Network::Handle change_links(const LinkChange& change) = 0;
  virtual void set_condition(Member member, const MachineCondition& condition) = 0;
  virtual void damage_disk(Member member, DiskFault::What how) = 0;  // `corrupt` or `rollback`
  // `flip_bit` or `cut_file`. False: no file fits.
  virtual bool damage_file(Member member, const DiskFault& /*fault*/) {
    damage_disk(member, DiskFault::What::corrupt);
    return true;
  }

  // Submits an event, which may take time. `load`: index in the workload; after the loads come the planned events, each
  // with an index of its own (see dispatch_load() and traffic_load()). REQUIRES: the member is up.
  virtual void submit(Member member, std::uint32_t load, const core::Submission& submission) = 0;
  // Writes a `blocked` record. The member may be kNobody.
  virtual void block(Member member, const char* reason) = 0;
  // Id of the load's newest submission. Null while that takes time, or if the node has refused it.
  [[nodiscard]] virtual core::EventId newest_submission(std::uint32_t load) const = 0;
  // The event's `submit` record was written, by the present process of its node or by one that this one remembers.
  [[nodiscard]] virtual bool submitted(core::EventId id) const = 0;
  // The highest sequence number that any node has delivered.
  [[nodiscard]] virtual core::Seq delivered() const = 0;

  // For the clients of loads. A line to a member that is down is lost.
  virtual void send(Member member, ClientLine&& line) = 0;
  // What the members have said to them; the caller takes it out.
  virtual std::vector<MemberLine>& told() = 0;
  // It is down, and refuses no connection.
  [[nodiscard]] virtual bool is_without_power(Member member) const = 0;

  [[nodiscard]] virtual std::vector<NodeStatus> statuses() const = 0;
  [[nodiscard]] virtual ProcessState state(Member member) const = 0;
  // The member has started and not left for good.
  [[nodiscard]] virtual bool present(Member member) const = 0;
  // How many processes the member has had.
  [[nodiscard]] virtual std::uint64_t incarnation(Member member) const = 0;

 protected:
  ~Machines() = default;
};

}  // namespace sim
