// The connections that were accepted at one port. Their number, their memory and their time are limited, so that
// nobody can use up what members and the disk need.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <vector>

#include <deque>
#include "net/mesh/incoming_connection.hpp"
#include "net/port/lifetime_token.hpp"

namespace net {

// How many connections of one kind a process should have: a quarter of its descriptors, at most 4096. A busy node needs
// about 30 for itself and a few members.
std::size_t most_connections();
// The same for the HTTP server and for the registry, which get fewer.
std::size_t most_side_connections();

class IncomingConnections {
 public:
  // After this time, a client's line must be complete, and so must the handshake of TLS.
  static constexpr core::Duration kPatience = core::Duration::s(30);

  IncomingConnections(const asio::any_io_executor& io, Receivers receivers);
  ~IncomingConnections() { close(); }
  IncomingConnections(const IncomingConnections&) = delete;
  IncomingConnections& operator=(const IncomingConnections&) = delete;

  // If there are too many, the client that has been silent for longest is disconnected. Members never are.
  void add(asio::ip::tcp::socket socket);
  void close();
  [[nodiscard]] const Receivers& receivers() const { return receivers_; }

 private:
  void make_room();
  void end_slow_ones();
  void await_turn(std::shared_ptr<IncomingConnection> client);
  void serve_clients();
  void serve_clients_after(std::chrono::nanoseconds rest);
  void limit_buffers();

  const Receivers receivers_;
  std::vector<std::weak_ptr<IncomingConnection>> all_;
  std::deque<std::shared_ptr<IncomingConnection>> waiting_;  // for their turn
  bool turn_comes_ = false;                                  // serve_clients() runs, or will
  core::Instant buffers_checked_;
  asio::steady_timer timer_, rest_timer_;
  LifetimeToken lifetime_;
};

}  // namespace net
