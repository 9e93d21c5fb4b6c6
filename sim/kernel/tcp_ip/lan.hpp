// The stacks of all computers of a run, connected by the simulated network. A stack goes on while its node is crashed
// or paused, as a kernel does; only a loss of power stops it.
#pragma once

#include <deque>
#include <map>

#include "core/trace/record.hpp"
#include "sim/hardware/network/network.hpp"
#include "sim/kernel/tcp_ip/stack.hpp"
#include "sim/run/record/timeline.hpp"

namespace sim::sockets {

// In place of the stacks, for a live run.
class PacketReceiver {
 public:
  virtual ~PacketReceiver() = default;
  virtual void on_packet(const Packet& packet) = 0;
};

class Lan {
 public:
  static constexpr std::size_t kMostInFlight = 16 << 20;  // bytes from one computer; further packets are lost
  static constexpr std::uint64_t kFlood = 100'000;        // packets from one computer in a second

  // REQUIRES: timeline, network and records outlive this.
  Lan(Subnet subnet, std::uint64_t seed, Timeline& timeline, Network& network, core::RecordSink& records);
  Lan(const Lan&) = delete;
  Lan& operator=(const Lan&) = delete;

  // At the present time. Call flush() after using it.
  Stack& stack(Member member);
  // Schedules what the stack has to send, and its next timer.
  void flush(Member member);
  void on_due(const Due& due);  // Due::Kind::kernel
  void set_power(Member member, bool on);
  void transmit(Packet packet);
  void deliver_to(PacketReceiver& receiver) { receiver_ = &receiver; }

  [[nodiscard]] const Subnet& subnet() const { return subnet_; }
  [[nodiscard]] bool floods(Member member) const { return hosts_[member].sent > kFlood; }
  // If a node has looked for another one at 127.0.0.1: a sentence that says so. Otherwise "".
  [[nodiscard]] std::string localhost_remark() const;

 private:
  struct Host {
    bool powered = true;
    core::Instant due = core::Instant::never();  // its earliest event in the timeline
    std::size_t in_flight = 0;                   // bytes
    core::Instant counts_since;
    std::uint64_t sent = 0;
    std::map<Member, core::Instant> heard;  // when it has last got a packet from each neighbour
  };
  struct Flight {
    Packet packet;
    std::optional<core::Details> details;
    std::uint64_t number = 0;  // in the trace
  };

  void miss_neighbour(const Packet& packet);
  void launch(Flight flight, core::Instant arrival);
  void arrive(Flight flight);
  void record(core::Kind kind, Flight& flight, const std::string& reason = "");
  void record_stray(Packet datagram);

  Subnet subnet_;
  Timeline& timeline_;
  Network& network_;
  core::RecordSink& records_;
  PacketReceiver* receiver_ = nullptr;
  std::deque<Stack> stacks_;
  std::vector<Host> hosts_;
  std::map<std::uint64_t, Flight> flights_;  // by the insertion number of their arrival
};

}  // namespace sim::sockets
