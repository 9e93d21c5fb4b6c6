#include "sim/programs/live/switch.hpp"

#include <linux/if_packet.h>
#include <sys/socket.h>
#include <sys/uio.h>

#include "sim/run/record/recorder.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::live {
namespace {

using sim::sockets::Packet;

constexpr const char* kOverload = "the switch was overloaded, and has lost packets that the scenario's links did not";

sim::sockets::Subnet subnet_of(const sim::Scenario& scenario) {
  sim::sockets::Subnet subnet{{}, scenario.servers && scenario.servers->shared_localhost};
  for (const core::MemberInfo& member : scenario.group.members) subnet.names.push_back(member.name);
  return subnet;
}

}  // namespace

Switch::Switch(const ComputerRun& run)
    : run_{run},
      lan_{subnet_of(run.scenario), run.seed, run.parts.timeline, run.parts.network, run.parts.recorder},
      ports_(run.scenario.group.size()) {
  lan_.deliver_to(*this);
}

const Port& Switch::power_on(core::Member node) {
  lan_.set_power(node, true);
  return ports_[node] ? *ports_[node] : ports_[node].emplace(node, subnet());
}

void Switch::power_off(core::Member node) {
  lan_.set_power(node, false);
  ports_[node].reset();
}

std::array<int, Switch::kWires> Switch::wires(core::Member node) const {
  if (!ports_[node]) return {-1, -1};
  return {ports_[node]->wire.get(), ports_[node]->loopback.get()};
}

void Switch::forward(core::Member from, std::size_t wire_index, bool at_once) {
  constexpr int kMostAtOnce = 16;
  const int wire = wires(from)[wire_index];
  for (int count = 0; count < kMostAtOnce; ++count) {
    const ssize_t size = read(wire, frame_.data(), frame_.size());
    if (size <= 0) break;
    route(packet_in({frame_.data(), static_cast<std::size_t>(size)}, from), at_once);
  }
  tpacket_stats counts{};
  socklen_t size = sizeof counts;
  getsockopt(wire, SOL_PACKET, PACKET_STATISTICS, &counts, &size);
  if (counts.tp_drops > 0) run_.output.warn(kOverload);
}

// A node may have taken a further address, so all get a packet for one that is not known.
void Switch::route(Packet packet, bool at_once) {
  const sim::sockets::Ip ip = packet.to.ip;
  const bool is_for_all = sim::sockets::is_multicast(ip) || sim::sockets::is_broadcast(ip);
  if (subnet().shared_localhost && was_sent_on_loopback(packet) && !is_for_all) {
    const core::Member to = sim::sockets::is_loopback(ip) ? localhost_.receiver_of(packet) : packet.sender;
    return send(std::move(packet), to, at_once);
  }
  if (const std::optional<core::Member> owner = subnet().member_at(ip)) return send(std::move(packet), *owner, at_once);
  for (core::Member to = 0; to < ports_.size(); ++to) send(packet, to, at_once);
  if ((ip & sim::sockets::kSubnetMask) != sim::sockets::kSubnet && !is_for_all)
    run_.output.warn("a packet for " + sim::address_text(ip) + " went only to the nodes, which reach nothing else");
}

void Switch::send(Packet packet, core::Member to, bool at_once) {
  packet.receiver = to;
  if (to == packet.sender) {
    if (was_sent_on_loopback(packet)) on_packet(packet);
  } else if (!at_once) {
    lan_.transmit(std::move(packet));
  } else if (run_.parts.network.open(packet.sender, to)) {
    on_packet(packet);
  }
}

void Switch::on_packet(const Packet& packet) {
  const std::optional<Port>& port = ports_[packet.receiver];
  if (!port) return;
  const Descriptor& wire = was_sent_on_loopback(packet) ? port->loopback : port->wire;
  std::string headers = headers_for_receiver(packet);
  const std::array parts{iovec{headers.data(), headers.size()},
                         iovec{const_cast<char*>(packet.bytes.data()), packet.bytes.size()}};
  if (writev(wire.get(), parts.data(), parts.size()) < 0 && errno == EAGAIN) run_.output.warn(kOverload);
}

}  // namespace tools::live
