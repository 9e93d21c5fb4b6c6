#include "sim/run/world/tcp_mesh.hpp"

#include <algorithm>

namespace sim {
namespace {

using core::Instant;
using core::Link;
using tcp::RetransmissionTimeout;

constexpr std::size_t kPacketHeaders = 66;  // bytes of Ethernet, IP, and TCP with timestamps
constexpr int kHandshakeRoundTrips = 3;     // TCP, TLS, and the check of the peer

// In Due::arg. Any other value is the slot of a packet.
constexpr std::uint32_t kConnectionTimer = Due::kFirstTcpTimer + 1;
constexpr std::uint32_t kNewBytes = Due::kFirstTcpTimer;

Link reversed(Link link) {
  return {link.to, link.from};
}

Duration median_latency(Network& network, Link link) {
  return network.model(link.from, link.to).latency->at(UINT64_MAX / 2);
}

}  // namespace

TcpMesh::TcpMesh(const core::Config& group, Timeline& timeline, Network& network, LostArrivals& lost)
    : timeline_{timeline}, network_{network}, lost_{lost}, hosts_(group.size()) {
  connections_.reserve(group.size() * group.size());
  for (Member from = 0; from < group.size(); ++from) {
    if (group.members[from].founder) hosts_[from].process = ++processes_;
    for (Member to = 0; to < group.size(); ++to) connections_.push_back({.link = {from, to}});
  }
  for (Connection& connection : connections_) {
    const Link link = connection.link;
    if (link.from == link.to || hosts_[link.from].process == 0 || hosts_[link.to].process == 0) continue;
    open(connection, hosts_[link.to].process, median_latency(network, link) + median_latency(network, reversed(link)));
  }
}

// --- The members act.

// What a member writes at one instant shares packets.
void TcpMesh::send(const Due& arrival, std::size_t bytes) {
  Connection& connection = at({arrival.peer(), arrival.node()});
  if (connection.state != State::open) {
    lost_.on_lost(arrival);
    return;
  }
  connection.messages.push_back({connection.sender.write(bytes), arrival});
  if (connection.has_new_bytes) return;
  connection.has_new_bytes = true;
  timeline_.push({timeline_.now(), Due::Kind::tcp, arrival.node(), arrival.peer(), kNewBytes});
}

void TcpMesh::on_start(Member member) {
  if (hosts_[member].process == 0) hosts_[member] = {.process = ++processes_};
  for (Member peer = 0; peer < hosts_.size(); ++peer)
    if (peer != member && !is_open({member, peer})) connect(at({member, peer}));
}

// Segments that are under way still arrive. A kernel that outlives the process closes both connections with each peer,
// and either packet tells that peer.
void TcpMesh::on_stop(Member member, bool power_off) {
  hosts_[member] = {.process = 0, .powered = !power_off};
  for (Member peer = 0; peer < hosts_.size(); ++peer) {
    Connection& own = at({member, peer});
    send_segments(own);
    own.state = State::closed;
    schedule(own);
    if (power_off || !is_open({peer, member})) continue;
    reply(at({peer, member}), Reset{});
    reply(at({peer, member}), Reset{});
  }
}

void TcpMesh::on_pause(Member member, bool paused) {
  hosts_[member].paused = paused;
}

std::optional<Due> TcpMesh::take_input() {
  if (inputs_.empty()) return std::nullopt;
  const Due input = inputs_.front();
  inputs_.pop_front();
  return input;
}

// --- Packets.

// Returns when the packet arrives. TCP would discard its duplicate.
std::optional<Instant> TcpMesh::emit(const Connection& connection, Link way, const Body& body, std::size_t bytes) {
  const Fate fate = network_.send(timeline_.now(), way.from, way.to, bytes + kPacketHeaders);
  if (fate.kind != Fate::Kind::arrives) return std::nullopt;
  const std::uint32_t slot = packets_.take();
  packets_.entries[slot] = {connection.link, connection.number, body};
  timeline_.push({fate.at, Due::Kind::tcp, way.to, way.from, slot});
  return fate.at;
}

void TcpMesh::reply(const Connection& connection, const Body& body) {
  emit(connection, reversed(connection.link), body);
}

void TcpMesh::send_segments(Connection& connection) {
  if (connection.state != State::open) return;
  connection.has_new_bytes = false;
  while (const auto segment = connection.sender.next_segment(timeline_.now())) {
    if (const auto arrival = emit(connection, connection.link, *segment, segment->end - segment->begin))
      connection.last_arrival = std::max(connection.last_arrival, *arrival);
    else
      connection.sender.on_dropped(*segment);
  }
  schedule(connection);
}

void TcpMesh::on_due(const Due& due) {
  Connection& connection = at({due.peer(), due.node()});
  if (due.arg == kNewBytes) {
    send_segments(connection);
  } else if (due.arg != kConnectionTimer) {
    on_packet(due);
  } else if (due.at == connection.wake_at) {
    connection.wake_at = Instant::never();
    if (next_timer(connection) <= due.at) on_timer(connection);
    schedule(connection);
  }
}

void TcpMesh::on_packet(const Due& due) {
  const Packet packet = packets_.entries[due.arg];
  packets_.unused.push_back(due.arg);
  Connection& connection = at(packet.link);
  if (packet.connection != connection.number) return;
  if (network_.open(due.peer(), due.node()) && hosts_[due.node()].powered)
    std::visit([&](const auto& body) { on(connection, body); }, packet.body);
  else if (const auto* segment = std::get_if<tcp::Segment>(&packet.body))
    connection.sender.on_dropped(*segment);
}

bool TcpMesh::has_peer(const Connection& connection) const {
  return hosts_[connection.link.to].process == connection.peer_process;
}

void TcpMesh::on(Connection& connection, const tcp::Segment& segment) {
  if (!has_peer(connection)) {
    reply(connection, Reset{});
    return;
  }
  const tcp::Ack ack = connection.receiver.on_segment(segment);
  reply(connection, ack);
  while (!connection.messages.empty() && connection.messages.front().end <= ack.received) {
    inputs_.push_back(connection.messages.front().arrival);
    connection.messages.pop_front();
  }
}

void TcpMesh::on(Connection& connection, const tcp::Ack& ack) {
  connection.heard = timeline_.now();
  connection.ask_at = timeline_.now() + core::kKeepaliveInterval;
  connection.sender.on_ack(timeline_.now(), ack);
  send_segments(connection);
}

// A member that is called, and has not reached the caller yet, calls back at once.
void TcpMesh::on(Connection& connection, const Hello& hello) {
  const Host& host = hosts_[connection.link.to];
  if (host.process == 0 || host.paused) return;
  reply(connection, Welcome{hello, host.process});
  Connection& back = at(reversed(connection.link));
  if (hello.round_trip > 0 && back.state == State::connecting && back.round_trips == 0)
    say_hello(back, RetransmissionTimeout::kFirst);
}

void TcpMesh::on(Connection& connection, const Welcome& welcome) {
  if (connection.state != State::connecting || welcome.hello.round_trip != connection.round_trips) return;
  const Duration round_trip = timeline_.now() - welcome.hello.sent;
  ++connection.round_trips;
  if (connection.round_trips == kHandshakeRoundTrips)
    open(connection, welcome.process, round_trip);
  else
    say_hello(connection, round_trip + RetransmissionTimeout::kLeastMargin);
}

void TcpMesh::on(Connection& connection, Reset /*reset*/) {
  if (connection.state == State::open) break_off(connection);
}

// --- The life of a connection.

void TcpMesh::connect(Connection& connection) {
  lose_messages(connection);
  connection = {.link = connection.link, .state = State::connecting, .number = connection.number + 1};
  say_hello(connection, RetransmissionTimeout::kFirst);
}

void TcpMesh::say_hello(Connection& connection, Duration patience) {
  if (!hosts_[connection.link.from].paused)
    emit(connection, connection.link, Hello{connection.round_trips, timeline_.now()});
  connection.ask_at = timeline_.now() + patience;
  schedule(connection);
}

void TcpMesh::open(Connection& connection, std::uint32_t peer_process, Duration round_trip) {
  connection.state = State::open;
  connection.peer_process = peer_process;
  connection.sender.on_handshake(round_trip);
  on(connection, tcp::Ack{});
}

// The peer's kernel answers an empty segment like any other.
void TcpMesh::keep_alive(Connection& connection) {
  emit(connection, connection.link, tcp::Segment{});
  connection.ask_at = timeline_.now() + core::kKeepaliveInterval;
}

void TcpMesh::break_off(Connection& connection) {
  inputs_.emplace_back(timeline_.now(), Due::Kind::link_down, connection.link.from, connection.link.to);
  connect(connection);
}

void TcpMesh::lose_messages(Connection& connection) {
  for (const Written& message : connection.messages) lost_.on_lost(message.arrival);
  connection.messages.clear();
}

// --- Timers.

void TcpMesh::on_sooner(const SoonerArrivals& sooner) {
  for (Connection& connection : connections_) {
    const Instant was = std::exchange(connection.last_arrival, sooner.of(connection.link, connection.last_arrival));
    if (connection.last_arrival != was) schedule(connection);
  }
}

Instant TcpMesh::gives_up_at(const Connection& connection) {
  const Instant since = connection.sender.is_idle() ? connection.heard : connection.sender.repeats_since();
  return since == Instant::never() ? since : since + core::kUserTimeout;
}

Instant TcpMesh::next_timer(const Connection& connection) {
  if (connection.state == State::connecting) return connection.ask_at;
  if (connection.state == State::closed)
    return connection.messages.empty() ? Instant::never() : connection.last_arrival + Duration{1};
  const Instant next_packet = connection.sender.is_idle() ? connection.ask_at : connection.sender.timeout_at();
  return std::min(next_packet, gives_up_at(connection));
}

// Most packets move the timer to a later time. Its event stays, and is renewed when it comes.
void TcpMesh::schedule(Connection& connection) {
  const Instant due = std::max(next_timer(connection), timeline_.now());
  if (due >= connection.wake_at) return;
  connection.wake_at = due;
  timeline_.push({due, Due::Kind::tcp, connection.link.to, connection.link.from, kConnectionTimer});
}

void TcpMesh::on_timer(Connection& connection) {
  if (connection.state == State::closed) {
    lose_messages(connection);
  } else if (connection.state == State::connecting) {
    say_hello(connection, RetransmissionTimeout::kFirst);
  } else if (timeline_.now() >= gives_up_at(connection)) {
    break_off(connection);
  } else if (connection.sender.is_idle()) {
    keep_alive(connection);
  } else {
    connection.sender.on_timeout();
    send_segments(connection);
  }
}

}  // namespace sim
