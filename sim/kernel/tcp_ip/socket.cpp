#include "sim/kernel/tcp_ip/socket.hpp"

namespace sim::sockets {

bool Socket::takes(Ip destination) const {
  if (local.ip != kAnyAddress) return local.ip == destination;
  return destination == kLoopback6 ? v6 : !options.v6_only;
}

Readiness Socket::readiness() const {
  if (protocol == Protocol::udp)
    return {!datagrams.empty() || shut_read, true, error != 0, shut_read && shut_write, shut_read};
  if (listens()) return {.in = !acceptable.empty()};
  if (!connection) return {.in = shut_read, .out = true, .hung_up = true, .peer_hung_up = shut_read};
  if (is_in(Connection::State::connecting)) return {};
  const bool ended = shut_read || connection->peer_finished() || connection->is_over();
  return {.in = ended || !connection->input().empty(),
          .out = !connection->can_send() || connection->room() * 3 >= options.send_buffer,
          .error = error != 0,
          .hung_up = ended && !connection->can_send(),
          .peer_hung_up = ended};
}

}  // namespace sim::sockets
