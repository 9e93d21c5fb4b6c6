#include "sim/kernel/tcp_ip/stack.hpp"

#include <algorithm>
#include <cerrno>

#include "sim/scenario/servers.hpp"

namespace sim::sockets {
namespace {

constexpr std::uint64_t kFirstFreePort = 32'768, kFreePorts = 28'232;

bool overlap(const Socket& a, const Socket& b) {
  return std::ranges::any_of(std::array{a.local.ip, b.local.ip, kLoopback6},
                             [&](Ip ip) { return a.takes(ip) && b.takes(ip); });
}

bool can_share(const Socket& a, const Socket& other) {
  return (a.options.reuse_port && other.options.reuse_port) ||
         (a.options.reuse_address && other.options.reuse_address && !other.listens());
}

}  // namespace

Ip Stack::address() const {
  return address_of(self_);
}

void Stack::advance(core::Instant now) {
  now_ = now;
  while (next_timer() <= now) {
    Socket& socket = sockets_.at(timers_.begin()->second);
    socket.connection->on_timer(now);
    if (socket.connection->is_over()) changed_.insert(socket.id);
    settle(socket);
    deliver_own();
  }
}

core::Instant Stack::next_timer() const {
  return timers_.empty() ? core::Instant::never() : timers_.begin()->first;
}

void Stack::power_off() {
  sockets_.clear(), ports_.clear(), connections_.clear(), timers_.clear(), outgoing_.clear(), changed_.clear();
}

Socket& Stack::open(Protocol protocol, bool v6) {
  Socket& socket = sockets_[++last_id_];
  socket.id = last_id_;
  socket.protocol = protocol;
  socket.v6 = v6;
  return socket;
}

void Stack::close(Socket& socket) {
  stop_listening(socket);
  unbind(socket);
  socket.released = true;
  if (socket.connection) {
    socket.connection->release(now_);
    settle(socket);
  } else {
    sockets_.erase(sockets_.find(socket.id));
  }
  deliver_own();
}

// --- Ports.

long Stack::bind(Socket& socket, Endpoint to) {
  if (socket.local.port != 0) return -EINVAL;
  if (to.ip != kAnyAddress && to.ip != address() && !is_loopback(to.ip) && !is_multicast(to.ip) &&
      !is_broadcast(to.ip)) {
    remarks_.push_back("binds to " + text_of(to) + ", but its address is " + address_text(address()) +
                       "; use {address} or 0.0.0.0");
    return -EADDRNOTAVAIL;
  }
  socket.local = to;
  if (to.port == 0 ? !choose_port(socket) : is_taken(socket, true)) {
    socket.local = {};
    return -EADDRINUSE;
  }
  socket.bound = to;
  ports_.emplace(socket.local.port, &socket);
  if (to.port != 0) served_.insert(to.port);
  if (subnet_.shared_localhost) subnet_.last_owner[{socket.protocol, socket.local.port}] = self_;
  return 0;
}

// With a shared localhost, no two nodes choose the same.
bool Stack::choose_port(Socket& socket) {
  const std::uint64_t step = subnet_.shared_localhost ? subnet_.names.size() : 1, count = kFreePorts / step;
  const std::uint64_t first = random_.below(count);
  for (std::uint64_t i = 0; i < count; ++i) {
    socket.local.port = static_cast<std::uint16_t>(kFirstFreePort + (first + i) % count * step + self_ % step);
    if (!is_taken(socket, false)) return true;
  }
  return false;
}

bool Stack::is_taken(const Socket& socket, bool may_share) const {
  std::vector<Socket*> others = bound_to(socket.protocol, socket.local.port);
  for (auto one = connections_.lower_bound({socket.local.port, 0, {}});
       socket.protocol == Protocol::tcp && one != connections_.end() && one->second->local.port == socket.local.port;
       ++one)
    others.push_back(one->second);
  return std::ranges::any_of(others, [&](const Socket* other) {
    return other != &socket && overlap(socket, *other) && !(may_share && can_share(socket, *other));
  });
}

std::vector<Socket*> Stack::bound_to(Protocol protocol, std::uint16_t port) const {
  std::vector<Socket*> found;
  for (auto [one, end] = ports_.equal_range(port); one != end; ++one)
    if (one->second->protocol == protocol) found.push_back(one->second);
  return found;
}

void Stack::unbind(Socket& socket) {
  for (auto [one, end] = ports_.equal_range(socket.local.port); one != end;)
    one = one->second == &socket ? ports_.erase(one) : std::next(one);
}

// The most specific one. Among equals it is the newest, or with SO_REUSEPORT one that depends on the sender.
Socket* Stack::best_of(const std::vector<Socket*>& candidates, const Packet& packet) {
  const auto rank = [](const Socket* one) { return std::pair{one->peer.port != 0, one->local.ip != kAnyAddress}; };
  std::vector<Socket*> best;
  for (Socket* one : candidates) {
    if (!best.empty() && rank(one) > rank(best.front())) best.clear();
    if (best.empty() || rank(one) == rank(best.front())) best.push_back(one);
  }
  if (best.empty()) return nullptr;
  return best.back()->options.reuse_port ? best[core::mix64(packet.from.ip + packet.from.port) % best.size()]
                                         : best.back();
}

// --- Peers.

long Stack::connect(Socket& socket, Endpoint to) {
  if (to.ip == kAnyAddress) to.ip = socket.options.v6_only ? kLoopback6 : kLoopback;
  if (socket.protocol == Protocol::tcp) return connect_stream(socket, to);
  if (is_broadcast(to.ip) && !socket.options.broadcast) return -EACCES;
  if (socket.local.port == 0 && bind(socket, socket.bound) != 0) return -EAGAIN;
  // Any address will do: programs connect to a public one to learn their own.
  socket.local.ip = source_for(socket, to.ip);
  socket.peer = to;
  return 0;
}

void Stack::disconnect(Socket& socket) {
  if (socket.connection) {
    socket.connection->abort();
    settle(socket);
    socket.connection.reset();
  }
  if (socket.bound.port == 0) unbind(socket);
  socket.local = socket.bound;
  socket.peer = {};
  socket.connect_reported = false;
  deliver_own();
}

long Stack::shutdown(Socket& socket, bool read, bool write) {
  changed_.insert(socket.id);
  if (socket.listens()) {
    if (read) stop_listening(socket);
  } else if (socket.is_in(Connection::State::connecting)) {
    socket.connection->abort();
    socket.error = ECONNRESET;
  } else if (socket.protocol == Protocol::tcp && !socket.is_in(Connection::State::open)) {
    if (!socket.connection && read) socket.shut_read = true;
    return -ENOTCONN;
  } else {
    socket.shut_read = socket.shut_read || read;
    socket.shut_write = socket.shut_write || write;
    if (socket.peer.port == 0) return -ENOTCONN;  // and yet it wakes those who wait
    if (socket.connection && write) socket.connection->finish(now_);
  }
  if (socket.connection) settle(socket);
  deliver_own();
  return 0;
}

// --- Routes.

Ip Stack::source_for(const Socket& socket, Ip destination) const {
  const Ip own = socket.bound.ip;
  if (own != kAnyAddress && !is_multicast(own) && !is_broadcast(own)) return own;
  if (!is_loopback(destination)) return address();
  return destination == kLoopback6 ? kLoopback6 : kLoopback;
}

std::optional<core::Member> Stack::route(Protocol protocol, Endpoint to) {
  if (is_loopback(to.ip)) {
    if (!bound_to(protocol, to.port).empty()) return self_;
    missed_.insert(to.port);
    const auto owner = subnet_.last_owner.find({protocol, to.port});
    return owner == subnet_.last_owner.end() ? self_ : owner->second;
  }
  const std::optional<core::Member> member = subnet_.member_at(to.ip);
  if (!member)
    remarks_.push_back("sends to " + text_of(to) +
                       ", which is no node; nothing else can be reached, so use a node's {name} or {address}");
  return member;
}

void Stack::send(Packet packet) {
  has_sent_ = true;
  if (packet.receiver == self_) return arriving_.push_back(std::move(packet));
  outgoing_.push_back(std::move(packet));
}

void Stack::on_packet(Packet packet) {
  arriving_.push_back(std::move(packet));
  deliver_own();
}

void Stack::deliver_own() {
  while (!arriving_.empty()) {
    Packet packet = std::move(arriving_.front());
    arriving_.pop_front();
    if (packet.type == Packet::Type::datagram)
      on_datagram(std::move(packet));
    else if (packet.type == Packet::Type::unreachable)
      on_unreachable(packet);
    else
      on_segment(packet);
  }
}

}  // namespace sim::sockets
