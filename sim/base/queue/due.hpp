// An event of a run that is still to come, and the order of such events.
#pragma once

#include <cstdint>

#include "core/base/check.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace sim {

// An event that is due at some instant. 24 bytes, cheap to copy.
class Due {
 public:
  enum class Kind : std::uint8_t {
    // The scenario asks for these. At one instant they happen in this order.
    fault,       // arg: its index in the scenario
    heal,        // arg: index in FaultInjector::temporary_
    membership,  // arg: index in the scenario
    workload,    // arg: index of a load or, after the loads, of a planned event
    // These follow from the run itself.
    deliver,        // a message from `peer` reaches `node`; arg: its slot in the message pool
    deliver_copy,   // its duplicate does
    wake,           // a timer of `node` may have run out
    link_down,      // `node` learns that its connection to `peer` broke
    sync,           // the disk of `node` has finished a sync
    traffic,        // cars wait at a traffic light
    device_timer,   // a timer of a device of `node` runs out; arg: the device
    device_report,  // a device reports to `node`; arg: slot of the report
    client,       // a client of dispatch polls its server; arg: the client, or the number of clients: a car has a crash
    kernel,       // a packet reaches the computer `node`, or a timer of its sockets runs out; see sim/kernel/tcp_ip
    tcp,          // a packet or a timer of the connections of built-in nodes; see sim/run/world/tcp_mesh.hpp
    load_client,  // see sim/run/world/load_clients.hpp
  };
  static constexpr std::uint64_t kInsertionsMax = std::uint64_t{1} << 56;  // more than any run needs
  static constexpr std::uint32_t kMembersMax = 1U << 14;

  // Values of `arg` that tell packets from timers. A `kernel` event with kPacket is a packet from `peer`. A `tcp` event
  // is a packet if its `arg` is below kFirstTcpTimer.
  static constexpr std::uint32_t kPacket = 1, kFirstTcpTimer = UINT32_MAX - 1;

  Due() = default;
  // REQUIRES: node, peer < kMembersMax.
  Due(core::Instant when, Kind kind, core::Member node, core::Member peer = 0, std::uint32_t value = 0)
      : at{when}, arg{value}, what_{static_cast<std::uint32_t>(kind) << 28 | std::uint32_t{node} << 14 | peer} {
    core::check(node < kMembersMax && peer < kMembersMax, "members fit into 14 bits");
  }

  core::Instant at;
  std::uint64_t rank = 0;  // set by the queue: order among the events of one instant
  std::uint32_t arg = 0;

  [[nodiscard]] Kind kind() const { return static_cast<Kind>(what_ >> 28); }
  // Number of this event among all that were ever inserted, from 1.
  [[nodiscard]] std::uint64_t insertion_number() const { return rank & (kInsertionsMax - 1); }
  [[nodiscard]] core::Member node() const { return static_cast<core::Member>(what_ >> 14 & (kMembersMax - 1)); }
  [[nodiscard]] core::Member peer() const { return static_cast<core::Member>(what_ & (kMembersMax - 1)); }
  // Something that has crossed the link from `peer` reaches `node`.
  [[nodiscard]] bool is_arrival() const {
    return kind() == Kind::deliver || kind() == Kind::deliver_copy || kind() == Kind::link_down ||
           (kind() == Kind::kernel && arg == kPacket) || (kind() == Kind::tcp && arg < kFirstTcpTimer);
  }

 private:
  std::uint32_t what_ = 0;  // kind: 4 bits, node: 14, peer: 14
};
static_assert(sizeof(Due) == 24);

// One wide comparison instead of two branches, which the processor could not predict.
inline bool before(const Due& a, const Due& b) {
  __extension__ using Key = unsigned __int128;
  const auto key = [](const Due& due) { return Key{static_cast<std::uint64_t>(due.at.ns)} << 64 | due.rank; };
  return key(a) < key(b);
}

}  // namespace sim
