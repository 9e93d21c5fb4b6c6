// The part of a Stack for datagrams: to one computer, to a multicast group, or to all.
#include <algorithm>
#include <cerrno>

#include "sim/base/text/excerpt.hpp"
#include "sim/kernel/tcp_ip/stack.hpp"

namespace sim::sockets {
namespace {

// Linux charges a buffer for more than the payload.
std::size_t memory_of(const Packet& datagram) {
  return datagram.bytes.size() + 768;
}

}  // namespace

long Stack::send_datagram(Socket& socket, Endpoint to, std::string bytes, IpFields fields) {
  if (bytes.size() > kMostDatagram) return -EMSGSIZE;
  if (to.port == 0) return -EINVAL;
  if (is_broadcast(to.ip) && !socket.options.broadcast) return -EACCES;
  if (socket.error != 0) return -std::exchange(socket.error, 0);
  if (socket.shut_write) return -EPIPE;
  if (socket.local.port == 0 && bind(socket, socket.bound) != 0) return -EAGAIN;
  if (to.ip == kAnyAddress) to.ip = kLoopback;
  const auto size = static_cast<long>(bytes.size());
  Packet packet{.sender = self_,
                .from = {source_for(socket, to.ip), socket.local.port},
                .to = to,
                .bytes = std::move(bytes),
                .fields = fields};
  if (to == Endpoint{kNameServer, 53}) {
    const Subnet::NameAnswer answer = subnet_.look_up(packet.bytes);
    if (!answer.unknown.empty())
      remarks_.push_back("looks up the name " + tools::cut(answer.unknown, 100) +
                         ", which is no node; nothing else can be reached, so use a node's {name}, or list "
                         "such names under `nodes`");
    queue_datagram(socket, {.from = to, .to = packet.from, .bytes = answer.bytes});
  } else if (is_multicast(to.ip) || is_broadcast(to.ip)) {
    send_to_all(socket, std::move(packet));
  } else if (const std::optional<core::Member> receiver = route(Protocol::udp, to)) {
    if (*receiver != self_ && is_loopback(packet.from.ip) && !subnet_.shared_localhost) return -EINVAL;
    packet.receiver = *receiver;
    if (subnet_.shared_localhost && *receiver == self_ && takers_of(packet).empty()) strays_.push_back(packet);
    send(std::move(packet));
  }
  deliver_own();
  return size;
}

void Stack::send_to_all(const Socket& socket, Packet packet) {
  const bool multicast = is_multicast(packet.to.ip);
  const bool stays =
      !subnet_.shared_localhost && (is_loopback(packet.from.ip) || (multicast && socket.options.multicast_ttl == 0));
  for (packet.receiver = 0; packet.receiver < subnet_.names.size(); ++packet.receiver)
    if (packet.receiver == self_ ? !multicast || socket.options.multicast_loop : !stays) send(packet);
}

std::vector<Socket*> Stack::takers_of(const Packet& datagram) const {
  const Ip to = datagram.to.ip;
  const auto has_joined = [&](const auto& one) { return one.second.options.groups.contains(to); };
  std::vector<Socket*> takers = bound_to(Protocol::udp, datagram.to.port);
  std::erase_if(takers, [&](const Socket* one) {
    if (!one->takes(to) || (one->peer.port != 0 && one->peer != datagram.from)) return true;
    return is_multicast(to) && !one->options.groups.contains(to) &&
           !(one->options.multicast_all && std::ranges::any_of(sockets_, has_joined));
  });
  return takers;
}

void Stack::on_datagram(Packet packet) {
  const std::vector<Socket*> takers = takers_of(packet);
  if (!is_multicast(packet.to.ip) && !is_broadcast(packet.to.ip)) {
    Socket* const best = best_of(takers, packet);
    return best != nullptr ? queue_datagram(*best, std::move(packet)) : send(packet.reply(Packet::Type::unreachable));
  }
  for (Socket* one : takers) queue_datagram(*one, packet);
}

// Only a connected socket learns of it.
void Stack::on_unreachable(const Packet& packet) {
  for (Socket* one : bound_to(Protocol::udp, packet.to.port)) {
    if (one->peer != packet.from) continue;
    one->error = ECONNREFUSED;
    changed_.insert(one->id);
  }
}

void Stack::queue_datagram(Socket& socket, Packet packet) {
  if (socket.datagram_memory > socket.options.receive_buffer) return;
  socket.datagram_memory += memory_of(packet);
  socket.datagrams.push_back(std::move(packet));
  changed_.insert(socket.id);
}

void Stack::pop_datagram(Socket& socket) {
  socket.datagram_memory -= memory_of(socket.datagrams.front());
  socket.datagrams.pop_front();
}

}  // namespace sim::sockets
