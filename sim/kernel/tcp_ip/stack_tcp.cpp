// The part of a Stack that listens, connects, and finds the connection of a segment.
#include <algorithm>
#include <cerrno>

#include "sim/kernel/tcp_ip/stack.hpp"

namespace sim::sockets {
namespace {

using State = Connection::State;

constexpr std::size_t kMostBacklog = 4096;

}  // namespace

long Stack::listen(Socket& socket, std::size_t backlog) {
  if (socket.protocol != Protocol::tcp) return -EOPNOTSUPP;
  if (socket.connection) return -EINVAL;
  if (socket.local.port == 0 ? bind(socket, socket.bound) != 0 : !socket.listens() && is_taken(socket, true))
    return -EADDRINUSE;
  socket.backlog = std::min(backlog, kMostBacklog) + 1;
  return 0;
}

void Stack::stop_listening(Socket& listener) {
  if (std::exchange(listener.backlog, 0) == 0) return;
  listener.acceptable.clear();
  for (auto next = sockets_.begin(); next != sockets_.end();) {
    Socket& socket = (next++)->second;
    if (socket.listener != listener.id) continue;
    socket.released = true;
    socket.connection->abort();
    settle(socket);
  }
}

Socket* Stack::accept(Socket& listener) {
  if (listener.acceptable.empty()) return nullptr;
  Socket& socket = sockets_.at(listener.acceptable.front());
  listener.acceptable.pop_front();
  socket.listener = 0;
  return &socket;
}

long Stack::connect_stream(Socket& socket, Endpoint to) {
  if (socket.listens() || socket.connect_reported) return -EISCONN;
  if (socket.is_in(State::connecting)) return -EALREADY;
  if (socket.connection && socket.connection->was_open()) return socket.connect_reported = true, 0;
  if (socket.connection) {
    disconnect(socket);
    return socket.error != 0 ? -std::exchange(socket.error, 0) : -ECONNABORTED;
  }
  const std::optional<core::Member> receiver = route(Protocol::tcp, to);
  if (!receiver) return (to.ip & kSubnetMask) == kSubnet ? -EHOSTUNREACH : -ENETUNREACH;
  if (*receiver != self_ && is_loopback(socket.bound.ip) && !subnet_.shared_localhost) return -EINVAL;
  if (socket.local.port == 0 && bind(socket, socket.bound) != 0) return -EADDRNOTAVAIL;
  socket.local.ip = source_for(socket, to.ip);
  if (!connections_.emplace(key_of(socket.local, to), &socket).second) return -EADDRNOTAVAIL;
  socket.peer = to;
  socket.connection.emplace(now_, Packet{Packet::Type::syn, self_, *receiver, socket.local, to, random_.next()},
                            socket.options);
  settle(socket);
  deliver_own();
  return -EINPROGRESS;
}

long Stack::write(Socket& socket, std::string_view bytes) {
  if (socket.error != 0) return -std::exchange(socket.error, 0);
  if (socket.is_in(State::connecting)) return -EAGAIN;
  if (!socket.connection || !socket.connection->can_send()) return -EPIPE;
  if (socket.connection->room() == 0 && !bytes.empty()) return -EAGAIN;
  bytes = bytes.substr(0, socket.connection->room());
  socket.connection->write(now_, bytes);
  settle(socket);
  deliver_own();
  return static_cast<long>(bytes.size());
}

long Stack::readable(Socket& socket) {
  if (!socket.connection) return socket.shut_read && !socket.listens() ? 0 : -ENOTCONN;
  const Connection& connection = *socket.connection;
  if (!connection.input().empty() || connection.peer_finished()) return static_cast<long>(connection.input().size());
  if (socket.error != 0) return -std::exchange(socket.error, 0);
  return socket.shut_read || connection.is_over() ? 0 : -EAGAIN;
}

void Stack::consume(Socket& socket, std::size_t count) {
  socket.connection->consume(count);
  settle(socket);
  deliver_own();
}

void Stack::on_new_options(Socket& socket) {
  if (socket.connection) settle(socket);
}

void Stack::on_segment(const Packet& packet) {
  const auto found = connections_.find(key_of(packet.to, packet.from));
  Socket* const socket = found == connections_.end() ? nullptr : found->second;
  if (socket == nullptr || socket->connection->id() != packet.connection) {
    if (packet.type == Packet::Type::reset || packet.type == Packet::Type::no_host) return;
    if (packet.type != Packet::Type::syn) return send(packet.reply(Packet::Type::reset));
    if (socket != nullptr) {  // the peer has forgotten the old connection
      if (!socket->connection->is_over()) socket->error = ECONNRESET;
      socket->connection->abort();
      changed_.insert(socket->id);
      settle(*socket);
    }
    return on_syn(packet);
  }
  Connection& connection = *socket->connection;
  const auto before = std::pair{socket->readiness(), connection.input().size()};
  const bool accepting = connection.state() == State::accepting;
  connection.on_packet(now_, packet, socket->shut_read);
  if (accepting && connection.was_open()) {
    sockets_.at(socket->listener).acceptable.push_back(socket->id);
    changed_.insert(socket->listener);
  }
  if (connection.is_over() || before != std::pair{socket->readiness(), connection.input().size()})
    changed_.insert(socket->id);
  settle(*socket);
}

void Stack::on_syn(const Packet& packet) {
  std::vector<Socket*> listeners = bound_to(Protocol::tcp, packet.to.port);
  std::erase_if(listeners, [&](const Socket* one) {
    if (one->listens() && one->local.ip == kLoopback && packet.to.ip == address() && listeners.size() == 1 &&
        packet.sender != self_)
      remarks_.push_back("listens only at " + text_of(one->local) +
                         ", so it refuses other nodes; use {address} or 0.0.0.0");
    return !one->listens() || !one->takes(packet.to.ip);
  });
  const Socket* const listener = best_of(listeners, packet);
  if (listener == nullptr) return send(packet.reply(Packet::Type::reset));
  if (listener->acceptable.size() >= listener->backlog) return;  // the peer will try again
  Socket& socket = open(Protocol::tcp, listener->v6);
  socket.options = listener->options;
  socket.listener = listener->id;
  socket.local = packet.to;
  socket.peer = packet.from;
  socket.connect_reported = true;
  socket.connection.emplace(now_, packet.reply(Packet::Type::syn_ack), socket.options);
  connections_.emplace(key_of(socket.local, socket.peer), &socket);
  settle(socket);
}

void Stack::settle(Socket& socket) {
  Connection& connection = *socket.connection;
  for (Packet& packet : connection.take_packets()) send(std::move(packet));
  if (const int error = connection.take_error(); error != 0) socket.error = error;
  timers_.erase({socket.timer, socket.id});
  socket.timer = connection.next_timer();
  if (socket.timer != core::Instant::never()) timers_.emplace(socket.timer, socket.id);
  if (connection.state() != State::closed) return;
  const auto entry = connections_.find(key_of(socket.local, socket.peer));
  if (entry != connections_.end() && entry->second == &socket) connections_.erase(entry);
  if (socket.released || (socket.listener != 0 && !connection.was_open())) sockets_.erase(sockets_.find(socket.id));
}

}  // namespace sim::sockets
