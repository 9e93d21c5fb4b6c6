// Connects the ports of live nodes. The simulator's links decide the fate of each packet.
#pragma once

#include <array>
#include <optional>

#include "sim/kernel/tcp_ip/lan.hpp"
#include "sim/programs/computer/computers.hpp"
#include "sim/programs/live/frame.hpp"
#include "sim/programs/live/localhost_routes.hpp"
#include "sim/programs/live/port.hpp"

namespace tools::live {

class Switch final : sim::sockets::PacketReceiver {
 public:
  explicit Switch(const ComputerRun& run);  // which outlives this

  const Port& power_on(core::Member node);  // unless it is
  // The last packets of its dying processes are lost, with all that its kernel knows.
  void power_off(core::Member node);
  void remember_ports(core::Member node) { localhost_.remember_ports(node); }

  static constexpr std::size_t kWires = 2;
  [[nodiscard]] std::array<int, kWires> wires(core::Member node) const;  // of eth0 and lo; -1: none
  // Reads some packets from one of them. `at_once`: those on open links arrive now, and leave no record.
  void forward(core::Member from, std::size_t wire_index, bool at_once);
  void on_due(const sim::Due& due) { lan_.on_due(due); }
  [[nodiscard]] const sim::sockets::Subnet& subnet() const { return lan_.subnet(); }

 private:
  void route(sim::sockets::Packet packet, bool at_once);
  void send(sim::sockets::Packet packet, core::Member to, bool at_once);
  void on_packet(const sim::sockets::Packet& packet) override;

  const ComputerRun& run_;
  sim::sockets::Lan lan_;
  std::vector<std::optional<Port>> ports_;
  LocalhostRoutes localhost_{ports_};
  std::vector<char> frame_ = std::vector<char>(kLongestFrame);
};

}  // namespace tools::live
