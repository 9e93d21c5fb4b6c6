#include "sim/kernel/tcp_ip/lan.hpp"

#include "sim/kernel/tcp_ip/packet_text.hpp"

namespace sim::sockets {
namespace {

std::size_t wire_size(const Packet& packet) {
  constexpr std::size_t kHeaders = 66;
  return kHeaders + packet.bytes.size();
}

std::string closed_port(const Packet& datagram) {
  return "nobody listens on port " + std::to_string(datagram.to.port);
}

}  // namespace

Lan::Lan(Subnet subnet, std::uint64_t seed, Timeline& timeline, Network& network, core::RecordSink& records)
    : subnet_{std::move(subnet)},
      timeline_{timeline},
      network_{network},
      records_{records},
      hosts_(subnet_.names.size()) {
  for (Member member = 0; member < hosts_.size(); ++member)
    stacks_.emplace_back(subnet_, member, core::Rng::stream(seed, core::Purpose::link, {member}));
}

Stack& Lan::stack(Member member) {
  stacks_[member].advance(timeline_.now());
  return stacks_[member];
}

void Lan::flush(Member member) {
  const Stack& own = stacks_[member];
  const core::Instant due = own.has_packets() ? timeline_.now() : std::max(own.next_timer(), timeline_.now());
  if (due >= hosts_[member].due) return;
  hosts_[member].due = due;
  timeline_.push({due, Due::Kind::kernel, member});
}

void Lan::on_due(const Due& due) {
  Stack& own = stack(due.node());
  if (auto flight = flights_.extract(due.insertion_number()))
    arrive(std::move(flight.mapped()));
  else if (hosts_[due.node()].due == due.at)
    hosts_[due.node()].due = core::Instant::never();
  for (Packet& datagram : own.take_strays()) record_stray(std::move(datagram));
  for (Packet& packet : own.take_packets()) transmit(std::move(packet));
  flush(due.node());
}

void Lan::set_power(Member member, bool on) {
  hosts_[member].powered = on;
  if (on) return;
  stacks_[member].power_off();
  hosts_[member].heard.clear();
}

void Lan::transmit(Packet packet) {
  if (!hosts_[packet.receiver].powered) miss_neighbour(packet);
  Host& host = hosts_[packet.sender];
  if (timeline_.now() >= host.counts_since + Duration::s(1)) host.counts_since = timeline_.now(), host.sent = 0;
  std::optional<core::Details> details = details_of(packet);
  if (details) ++host.sent;
  Fate fate{.kind = Fate::Kind::lost, .at = {}};
  if (host.in_flight < kMostInFlight)
    fate = network_.send(timeline_.now(), packet.sender, packet.receiver, wire_size(packet),
                         details ? core::MessageType::program : core::MessageType::ack, details ? details->detail : "");
  Flight flight{std::move(packet), std::move(details), timeline_.next_insertion_number()};
  record(core::Kind::send, flight);
  if (fate.kind != Fate::Kind::arrives)
    return record(core::Kind::drop, flight, fate.kind == Fate::Kind::lost ? "lost" : "closed");
  if (fate.copy != core::Instant::never()) launch(flight, fate.copy);
  launch(std::move(flight), fate.at);
}

// Linux uses a neighbour's hardware address for some time. Then it asks for it three times, and gives up.
void Lan::miss_neighbour(const Packet& packet) {
  constexpr Duration kRemembered = Duration::s(30), kAsking = Duration::s(3);
  if (packet.connection == 0 || is_loopback(packet.to.ip)) return;
  const auto& heard = hosts_[packet.sender].heard;
  if (const auto last = heard.find(packet.receiver);
      last == heard.end() || last->second + kRemembered <= timeline_.now())
    launch({packet.reply(Packet::Type::no_host), std::nullopt}, timeline_.now() + kAsking);
}

void Lan::launch(Flight flight, core::Instant arrival) {
  hosts_[flight.packet.sender].in_flight += wire_size(flight.packet);
  const std::uint64_t number =
      timeline_.push({arrival, Due::Kind::kernel, flight.packet.receiver, flight.packet.sender, Due::kPacket});
  flights_.emplace(number, std::move(flight));
}

void Lan::arrive(Flight flight) {
  const Member from = flight.packet.sender, to = flight.packet.receiver;
  hosts_[from].in_flight -= wire_size(flight.packet);
  if (flight.packet.type == Packet::Type::no_host)
    return hosts_[from].powered ? void() : stacks_[to].on_packet(std::move(flight.packet));
  if (!network_.open(from, to)) return record(core::Kind::drop, flight, "closed");
  if (!hosts_[to].powered) return record(core::Kind::drop, flight, "down");
  hosts_[to].heard[from] = timeline_.now();
  const bool is_simulated_datagram = receiver_ == nullptr && flight.packet.type == Packet::Type::datagram;
  if (is_simulated_datagram && stacks_[to].takers_of(flight.packet).empty())
    record(core::Kind::drop, flight, closed_port(flight.packet));
  else
    record(core::Kind::recv, flight);
  if (receiver_ != nullptr) return receiver_->on_packet(flight.packet);
  stacks_[to].on_packet(std::move(flight.packet));
}

// It has not left its computer, so its number in the trace comes from an event that does nothing.
void Lan::record_stray(Packet datagram) {
  const std::uint64_t number = timeline_.push({timeline_.now(), Due::Kind::kernel, datagram.sender});
  std::optional<core::Details> details = details_of(datagram);
  Flight flight{std::move(datagram), std::move(details), number};
  record(core::Kind::send, flight);
  record(core::Kind::drop, flight, closed_port(flight.packet));
}

void Lan::record(core::Kind kind, Flight& flight, const std::string& reason) {
  if (!flight.details) return;
  flight.details->text = reason;
  const bool sent = kind == core::Kind::send;
  records_.on({.at = timeline_.now(),
               .kind = kind,
               .type = core::MessageType::program,
               .node = sent ? flight.packet.sender : flight.packet.receiver,
               .peer = sent ? flight.packet.receiver : flight.packet.sender,
               .number = flight.number,
               .more = &*flight.details});
}

std::string Lan::localhost_remark() const {
  for (Member caller = 0; caller < hosts_.size() && !subnet_.shared_localhost; ++caller)
    for (const std::uint16_t port : stacks_[caller].missed_at_localhost())
      for (Member owner = 0; owner < hosts_.size(); ++owner)
        if (stacks_[owner].served_ports().contains(port) && !stacks_[caller].served_ports().contains(port))
          return subnet_.names[caller] + " calls 127.0.0.1:" + std::to_string(port) + ", but that port is on " +
                 subnet_.names[owner] +
                 ", and each node has its own localhost; use {name} or {address}, or add `localhost: shared`";
  return "";
}

}  // namespace sim::sockets
