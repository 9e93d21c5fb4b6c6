// The network of a live node, from power on to power off: a namespace whose only ways out are sockets of this process.
#pragma once

#include <optional>

#include "core/base/ids.hpp"
#include "sim/kernel/tcp_ip/subnet.hpp"
#include "sim/programs/live/child.hpp"
#include "sim/programs/live/node_sockets.hpp"

namespace tools::live {

struct Port {
  Port(core::Member node, const sim::sockets::Subnet& subnet);  // throws BadInput

  // Namespaces. The first owns the second and nothing else, so its privileges reach no further.
  Descriptor user, network;
  Descriptor wire;

  // Only with a shared localhost.
  Descriptor loopback;  // a second wire, for `lo`
  std::optional<NodeSockets> sockets;
};

void raise_loopback();

}  // namespace tools::live
