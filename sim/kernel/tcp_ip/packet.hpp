// Addresses, and what travels between simulated computers.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "core/base/ids.hpp"

namespace sim::sockets {

using Ip = std::uint32_t;  // IPv4, in the order of the host

constexpr Ip kAnyAddress = 0, kLoopback = 0x7F000001, kSubnet = 0x0A000000, kSubnetMask = 0xFFFFFF00;
constexpr Ip kLoopback6 = 1;  // stands for ::1, the only address of IPv6
constexpr Ip kNameServer = kSubnet + 254;

constexpr bool is_loopback(Ip ip) {
  return ip >> 24 == 127 || ip == kLoopback6;
}
constexpr bool is_multicast(Ip ip) {
  return ip >> 28 == 14;
}
constexpr bool is_broadcast(Ip ip) {
  return ip == ~Ip{0} || ip == (kSubnet | ~kSubnetMask) || ip == 0x7FFFFFFF;
}

struct Endpoint {
  Ip ip = kAnyAddress;
  std::uint16_t port = 0;
  friend auto operator<=>(const Endpoint&, const Endpoint&) = default;
};

// They change nothing on the way, but a receiver can ask for them.
struct IpFields {
  std::uint8_t hop_limit = 64, traffic_class = 0;
};

struct Packet {
  // probe: asks for an ack. unreachable: nobody has the port of a datagram. no_host: nobody has answered the ARP
  // request for a segment.
  enum class Type : std::uint8_t { syn, syn_ack, data, fin, reset, ack, probe, datagram, unreachable, no_host };

  Type type = Type::datagram;
  core::Member sender = 0, receiver = 0;
  Endpoint from{}, to{};
  std::uint64_t connection = 0;  // tells it from earlier ones with the same ports
  // Places in the streams, from 0; a FIN takes one. The sender has all before `ack`, and room up to `limit`.
  std::uint64_t seq = 0, ack = 0, limit = 0;
  bool repeated = false;
  std::string bytes{};
  IpFields fields{};
  std::string headers{};  // of a real packet: all that comes before `bytes`

  [[nodiscard]] Packet reply(Type with) const { return {with, receiver, sender, to, from, connection}; }
};

}  // namespace sim::sockets
