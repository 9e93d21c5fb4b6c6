// The sockets of one simulated computer, as a pure state machine: calls and packets go in, packets come out. No call
// waits. Results are those of Linux: a count or 0, or -errno. Packets for the computer itself arrive at once.
//
// stack.cpp has ports and routes, stack_tcp.cpp and stack_udp.cpp the two protocols.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "core/base/rng.hpp"
#include "sim/kernel/tcp_ip/subnet.hpp"

namespace sim::sockets {

class Stack {
 public:
  static constexpr std::size_t kMostDatagram = 65'507;  // bytes

  // REQUIRES: the subnet outlives the stack.
  Stack(Subnet& subnet, core::Member self, core::Rng random) : subnet_{subnet}, self_{self}, random_{random} {}
  Stack(const Stack&) = delete;
  Stack& operator=(const Stack&) = delete;

  // Sets the time for all that follows, and handles the timers that are due.
  void advance(core::Instant now);
  [[nodiscard]] core::Instant next_timer() const;
  void on_packet(Packet packet);
  // Forgets all sockets, and what it was about to send.
  void power_off();

  Socket& open(Protocol protocol, bool v6 = false);  // valid until close()
  void close(Socket& socket);
  long bind(Socket& socket, Endpoint to);
  long connect(Socket& socket, Endpoint to);  // TCP: -EINPROGRESS; another call tells the result
  void disconnect(Socket& socket);
  long shutdown(Socket& socket, bool read, bool write);
  void on_new_options(Socket& socket);

  long listen(Socket& socket, std::size_t backlog);
  Socket* accept(Socket& listener);  // null: nobody waits
  long write(Socket& socket, std::string_view bytes);
  // How many bytes of the connection's input can be read; 0 at its end.
  static long readable(Socket& socket);
  void consume(Socket& socket, std::size_t count);

  long send_datagram(Socket& socket, Endpoint to, std::string bytes, IpFields fields = {});
  void queue_datagram(Socket& socket, Packet packet);  // dropped if the buffer is full
  static void pop_datagram(Socket& socket);

  [[nodiscard]] Ip address() const;
  [[nodiscard]] std::size_t size() const { return sockets_.size(); }
  [[nodiscard]] const std::map<SocketId, Socket>& sockets() const { return sockets_; }
  [[nodiscard]] bool has_packets() const { return !outgoing_.empty() || !strays_.empty(); }
  std::vector<Packet> take_packets() { return std::exchange(outgoing_, {}); }
  // Datagrams for a port of the shared localhost that no node has opened yet.
  std::vector<Packet> take_strays() { return std::exchange(strays_, {}); }
  [[nodiscard]] std::vector<Socket*> takers_of(const Packet& datagram) const;
  // The sockets that have got input or become ready since the last call.
  std::set<SocketId> take_changed() { return std::exchange(changed_, {}); }
  // What programs have tried that cannot work here. Each follows the name of the node.
  std::vector<std::string> take_remarks() { return std::exchange(remarks_, {}); }
  // Ports that nobody had when they were called at 127.0.0.1, and those that were ever bound.
  [[nodiscard]] const std::set<std::uint16_t>& missed_at_localhost() const { return missed_; }
  [[nodiscard]] const std::set<std::uint16_t>& served_ports() const { return served_; }
  [[nodiscard]] bool was_used() const { return has_sent_ || !served_.empty() || !missed_.empty(); }

 private:
  using ConnectionKey = std::tuple<std::uint16_t, Ip, Endpoint>;  // the local port and address, and the peer
  static ConnectionKey key_of(Endpoint local, Endpoint peer) { return {local.port, local.ip, peer}; }

  [[nodiscard]] std::vector<Socket*> bound_to(Protocol protocol, std::uint16_t port) const;  // oldest first
  [[nodiscard]] bool is_taken(const Socket& socket, bool may_share) const;
  bool choose_port(Socket& socket);
  void unbind(Socket& socket);
  [[nodiscard]] Ip source_for(const Socket& socket, Ip destination) const;
  std::optional<core::Member> route(Protocol protocol, Endpoint to);
  static Socket* best_of(const std::vector<Socket*>& candidates, const Packet& packet);
  void send(Packet packet);
  void deliver_own();

  long connect_stream(Socket& socket, Endpoint to);
  void on_segment(const Packet& packet);
  void on_syn(const Packet& packet);
  void stop_listening(Socket& listener);
  void settle(Socket& socket);  // after its connection has done something; may remove the socket

  void send_to_all(const Socket& socket, Packet packet);
  void on_datagram(Packet packet);
  void on_unreachable(const Packet& packet);

  Subnet& subnet_;
  core::Member self_;
  core::Rng random_;
  core::Instant now_;
  SocketId last_id_ = 0;
  std::map<SocketId, Socket> sockets_;
  std::multimap<std::uint16_t, Socket*> ports_;  // all but accepted ones
  std::map<ConnectionKey, Socket*> connections_;
  std::set<std::pair<core::Instant, SocketId>> timers_;
  std::deque<Packet> arriving_;
  std::vector<Packet> outgoing_, strays_;
  std::set<SocketId> changed_;
  std::vector<std::string> remarks_;
  std::set<std::uint16_t> missed_, served_;
  bool has_sent_ = false;
};

}  // namespace sim::sockets
