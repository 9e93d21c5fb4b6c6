// The bytes on the wires of live nodes: virtio's header, Ethernet's, and an IP packet.
#pragma once

#include <string>
#include <string_view>

#include "sim/kernel/tcp_ip/packet.hpp"

namespace tools::live {

constexpr std::size_t kVirtioHeader = 10;
constexpr std::size_t kBeforeIp = kVirtioHeader + 14;
constexpr std::size_t kLongestFrame = kBeforeIp + (64 << 10);

std::string hardware_address_of(core::Member node);  // of its eth0, as in the simulation

// ICMP's report of a closed UDP port counts as a reply from that port. Other protocols than TCP and UDP, and fragments
// after the first, count as acknowledgements without ports: they have no records.
sim::sockets::Packet packet_in(std::string_view frame, core::Member sender);

bool was_sent_on_loopback(const sim::sockets::Packet& packet);

// The packet's headers with the hardware address of its receiver, which the sender does not know without ARP.
std::string headers_for_receiver(const sim::sockets::Packet& packet);

}  // namespace tools::live
