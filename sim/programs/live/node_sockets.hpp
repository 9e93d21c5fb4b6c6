// The sockets of a live node, as its kernel reports them to `ss`.
#pragma once

#include <set>

#include "sim/kernel/tcp_ip/socket.hpp"
#include "sim/programs/live/netlink.hpp"

namespace tools::live {

// All functions throw BadInput.
class NodeSockets {
 public:
  NodeSockets();  // of the network that this thread is in

  [[nodiscard]] bool takes(sim::sockets::Protocol protocol, const sim::sockets::Packet& packet) const;
  [[nodiscard]] std::set<std::uint16_t> served_ports(sim::sockets::Protocol protocol) const;

 private:
  Netlink kernel_;
};

}  // namespace tools::live
