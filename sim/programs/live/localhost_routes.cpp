#include "sim/programs/live/localhost_routes.hpp"

namespace tools::live {

using core::Member;
using sim::sockets::Packet;
using sim::sockets::Protocol;

Member LocalhostRoutes::receiver_of(const Packet& packet) {
  if (packet.to.port == 0) return packet.sender;
  if (packet.type == Packet::Type::datagram || packet.type == Packet::Type::unreachable)
    return find_owner(Protocol::udp, packet);
  const Direction forth{packet.sender, packet.from, packet.to};
  const auto known = connections_.find(forth);
  if (known != connections_.end() && packet.type != Packet::Type::syn) return known->second;
  const Member receiver = find_owner(Protocol::tcp, packet);
  connections_[forth] = receiver;
  connections_[{receiver, packet.to, packet.from}] = packet.sender;
  return receiver;
}

void LocalhostRoutes::remember_ports(Member node) {
  if (!ports_[node] || !ports_[node]->sockets) return;
  for (const Protocol protocol : {Protocol::tcp, Protocol::udp})
    for (const std::uint16_t port : ports_[node]->sockets->served_ports(protocol))
      last_owners_[{protocol, port}] = node;
}

Member LocalhostRoutes::find_owner(Protocol protocol, const Packet& packet) {
  const auto takes_it = [&](Member node) { return ports_[node] && ports_[node]->sockets->takes(protocol, packet); };
  if (takes_it(packet.sender)) return packet.sender;
  const auto last = last_owners_.find({protocol, packet.to.port});
  if (last != last_owners_.end() && takes_it(last->second)) return last->second;
  for (Member node = 0; node < ports_.size(); ++node) {
    if (!takes_it(node)) continue;
    last_owners_[{protocol, packet.to.port}] = node;
    return node;
  }
  return last != last_owners_.end() ? last->second : packet.sender;
}

}  // namespace tools::live
