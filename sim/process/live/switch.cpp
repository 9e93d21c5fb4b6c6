#include "sim/process/live/switch.hpp"

#include <linux/if_packet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/uio.h>

#include "sim/record/recorder.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::live {
namespace {

using sim::sockets::Packet;

constexpr const char* kOverload = "the switch was overloaded, and has lost packets that the scenario's links did not";

sim::sockets::Subnet names_of(const core::Config& group) {
  sim::sockets::Subnet subnet;
  for (const core::MemberInfo& member : group.members) subnet.names.push_back(member.name);
  return subnet;
}

// Big-endian; bytes beyond the end are missing.
template <class Number>
Number number_at(std::string_view bytes, std::size_t at) {
  std::uint32_t value = 0;
  for (const char one : bytes.substr(std::min(at, bytes.size()), sizeof(Number)))
    value = value << 8 | static_cast<unsigned char>(one);
  return static_cast<Number>(value);
}

Packet::Type segment_type(std::uint8_t flags, bool has_data) {
  if ((flags & TH_RST) != 0) return Packet::Type::reset;
  if ((flags & TH_SYN) != 0) return (flags & TH_ACK) != 0 ? Packet::Type::syn_ack : Packet::Type::syn;
  if (has_data) return Packet::Type::data;
  return (flags & TH_FIN) != 0 ? Packet::Type::fin : Packet::Type::ack;
}

// Other protocols, and fragments after the first, count as acknowledgements: they have no records.
Packet packet_in(std::string_view frame, core::Member sender) {
  constexpr std::size_t kIp = Port::kBeforeIp;
  const std::size_t inner = kIp + std::size_t{4} * (number_at<std::uint8_t>(frame, kIp) % 16);
  const bool is_first = number_at<std::uint16_t>(frame, kIp + 6) % 0x2000 == 0;
  const int protocol = is_first ? number_at<std::uint8_t>(frame, kIp + 9) : 0;
  const std::size_t header = protocol == IPPROTO_TCP ? number_at<std::uint8_t>(frame, inner + 12) / 16U * 4 : 8;
  const std::size_t data = std::min(inner + header, frame.size());
  Packet packet{.type = protocol == IPPROTO_UDP ? Packet::Type::datagram : Packet::Type::ack,
                .sender = sender,
                .from = {number_at<std::uint32_t>(frame, kIp + 12), number_at<std::uint16_t>(frame, inner)},
                .to = {number_at<std::uint32_t>(frame, kIp + 16), number_at<std::uint16_t>(frame, inner + 2)},
                .bytes = std::string{frame.substr(data)},
                .headers = std::string{frame.substr(0, data)}};
  if (protocol == IPPROTO_TCP)
    packet.type = segment_type(number_at<std::uint8_t>(frame, inner + 13), !packet.bytes.empty());
  return packet;
}

}  // namespace

Switch::Switch(const ComputerRun& run)
    : run_{run},
      lan_{names_of(run.scenario.group), run.seed, run.parts.timeline, run.parts.network, run.parts.recorder},
      ports_(run.scenario.group.size()) {
  lan_.deliver_to(*this);
}

const Port& Switch::power_on(core::Member node) {
  lan_.set_power(node, true);
  return ports_[node] ? *ports_[node] : ports_[node].emplace(node);
}

void Switch::power_off(core::Member node) {
  lan_.set_power(node, false);
  ports_[node].reset();
}

void Switch::forward(core::Member from, bool at_once) {
  constexpr int kMostAtOnce = 16;
  for (int count = 0; count < kMostAtOnce; ++count) {
    const ssize_t size = read(wire(from), frame_.data(), frame_.size());
    if (size <= 0) break;
    route(packet_in({frame_.data(), static_cast<std::size_t>(size)}, from), at_once);
  }
  tpacket_stats counts{};
  socklen_t size = sizeof counts;
  getsockopt(wire(from), SOL_PACKET, PACKET_STATISTICS, &counts, &size);
  if (counts.tp_drops > 0) run_.output.warn(kOverload);
}

// A node may have taken a further address, so all get a packet for one that is not known.
void Switch::route(Packet packet, bool at_once) {
  const auto send = [&](Packet copy, core::Member to) {
    copy.receiver = to;
    if (to == copy.sender) return;
    if (!at_once) return lan_.transmit(std::move(copy));
    if (run_.parts.network.open(copy.sender, to) && ports_[to]) on_packet(copy);
  };
  const sim::sockets::Ip ip = packet.to.ip;
  if (const std::optional<core::Member> owner = subnet().member_at(ip)) return send(std::move(packet), *owner);
  for (core::Member to = 0; to < ports_.size(); ++to) send(packet, to);
  if ((ip & sim::sockets::kSubnetMask) != sim::sockets::kSubnet && !sim::sockets::is_multicast(ip) &&
      !sim::sockets::is_broadcast(ip))
    run_.output.warn("a packet for " + sim::address_text(ip) + " went only to the nodes, which reach nothing else");
}

void Switch::on_packet(const Packet& packet) {
  const std::array parts{iovec{const_cast<char*>(packet.headers.data()), packet.headers.size()},
                         iovec{const_cast<char*>(packet.bytes.data()), packet.bytes.size()}};
  if (writev(wire(packet.receiver), parts.data(), parts.size()) < 0 && errno == EAGAIN) run_.output.warn(kOverload);
}

}  // namespace tools::live
