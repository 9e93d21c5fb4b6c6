// For `localhost: shared`: which node gets a packet for a loopback address. As in the simulation, it is the sender if
// that has the port, and else the node that has it or had it last.
#pragma once

#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "sim/programs/live/port.hpp"

namespace tools::live {

class LocalhostRoutes {
 public:
  explicit LocalhostRoutes(const std::vector<std::optional<Port>>& ports) : ports_{ports} {}  // they outlive this

  core::Member receiver_of(const sim::sockets::Packet& packet);
  void remember_ports(core::Member node);  // before its sockets close

 private:
  using Direction = std::tuple<core::Member, sim::sockets::Endpoint, sim::sockets::Endpoint>;  // sender, from, to

  core::Member find_owner(sim::sockets::Protocol protocol, const sim::sockets::Packet& packet);

  const std::vector<std::optional<Port>>& ports_;
  std::map<std::pair<sim::sockets::Protocol, std::uint16_t>, core::Member> last_owners_;
  std::map<Direction, core::Member> connections_;  // each keeps its nodes, whoever gets the port later
};

}  // namespace tools::live
