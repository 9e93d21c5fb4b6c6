// One socket of a simulated computer. Its Stack changes it.
#pragma once

#include <deque>
#include <optional>

#include "sim/kernel/tcp_ip/connection.hpp"

namespace sim::sockets {

using SocketId = std::uint64_t;  // older sockets have lower ones

enum class Protocol : std::uint8_t { tcp, udp };

// What poll() would say.
struct Readiness {
  bool in = false, out = false, error = false, hung_up = false, peer_hung_up = false;
  friend bool operator==(const Readiness&, const Readiness&) = default;
};

struct Socket {
  SocketId id = 0;
  Protocol protocol = Protocol::tcp;
  std::uint32_t inode = 0;  // by which programs find its descriptor
  bool v6 = false;
  Options options;
  Endpoint bound;  // as the program asked for
  Endpoint local, peer;
  int error = 0;  // not yet reported, as errno
  bool shut_read = false, shut_write = false;
  bool released = false;  // no descriptor is left

  std::optional<Connection> connection;
  bool connect_reported = false;
  core::Instant timer = core::Instant::never();
  SocketId listener = 0;  // until it is accepted

  std::size_t backlog = 0;  // 0: it does not listen
  std::deque<SocketId> acceptable;

  std::deque<Packet> datagrams;
  std::size_t datagram_memory = 0;

  [[nodiscard]] bool listens() const { return backlog > 0; }
  [[nodiscard]] bool is_in(Connection::State state) const { return connection && connection->state() == state; }
  [[nodiscard]] bool takes(Ip destination) const;
  [[nodiscard]] Readiness readiness() const;
};

}  // namespace sim::sockets
