#include "sim/programs/live/frame.hpp"

#include <linux/if_ether.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/ip6.h>
#include <netinet/ip_icmp.h>
#include <netinet/tcp.h>

#include "sim/kernel/system/fixed_files.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::live {
namespace {

using sim::sockets::Packet;

constexpr std::string_view kLoopbackHardware{"\0\0\0\0\0\0", ETH_ALEN};

// Big-endian; bytes beyond the end are missing.
template <class Number>
Number number_at(std::string_view bytes, std::size_t at) {
  std::uint32_t value = 0;
  for (const char one : bytes.substr(std::min(at, bytes.size()), sizeof(Number)))
    value = value << 8 | static_cast<unsigned char>(one);
  return static_cast<Number>(value);
}

struct IpHeader {
  int protocol;
  sim::sockets::Ip from, to;
  std::size_t end;  // in the frame
};

// Only IPv6 packets for ::1 reach a wire.
IpHeader ip_header_at(std::string_view frame, std::size_t at) {
  using sim::sockets::kLoopback6;
  const auto version_and_words = number_at<std::uint8_t>(frame, at);
  if (version_and_words / 16 == 6)
    return {number_at<std::uint8_t>(frame, at + offsetof(ip6_hdr, ip6_nxt)), kLoopback6, kLoopback6,
            at + sizeof(ip6_hdr)};
  const bool is_first = (number_at<std::uint16_t>(frame, at + offsetof(iphdr, frag_off)) & IP_OFFMASK) == 0;
  return {.protocol = is_first ? number_at<std::uint8_t>(frame, at + offsetof(iphdr, protocol)) : 0,
          .from = number_at<std::uint32_t>(frame, at + offsetof(iphdr, saddr)),
          .to = number_at<std::uint32_t>(frame, at + offsetof(iphdr, daddr)),
          .end = at + std::size_t{4} * (version_and_words % 16)};
}

bool reports_unreachable(std::string_view frame, const IpHeader& ip) {
  const auto type = number_at<std::uint8_t>(frame, ip.end);
  return (ip.protocol == IPPROTO_ICMP && type == ICMP_DEST_UNREACH) ||
         (ip.protocol == IPPROTO_ICMPV6 && type == ICMP6_DST_UNREACH);
}

Packet::Type segment_type(std::uint8_t flags, bool has_data) {
  if ((flags & TH_RST) != 0) return Packet::Type::reset;
  if ((flags & TH_SYN) != 0) return (flags & TH_ACK) != 0 ? Packet::Type::syn_ack : Packet::Type::syn;
  if (has_data) return Packet::Type::data;
  return (flags & TH_FIN) != 0 ? Packet::Type::fin : Packet::Type::ack;
}

}  // namespace

std::string hardware_address_of(core::Member node) {
  return program::hardware_address_at(sim::address_of(node));
}

Packet packet_in(std::string_view frame, core::Member sender) {
  constexpr std::size_t kShortHeader = 8;  // of UDP and ICMP
  const IpHeader ip = ip_header_at(frame, kBeforeIp);
  const bool is_tcp = ip.protocol == IPPROTO_TCP;
  const std::size_t header =
      is_tcp ? std::size_t{4} * (number_at<std::uint8_t>(frame, ip.end + 12) / 16) : kShortHeader;
  const std::size_t data = std::min(ip.end + header, frame.size());
  Packet packet{.type = Packet::Type::ack,
                .sender = sender,
                .from = {ip.from},
                .to = {ip.to},
                .bytes = std::string{frame.substr(data)},
                .headers = std::string{frame.substr(0, data)}};
  if (is_tcp || ip.protocol == IPPROTO_UDP) {
    packet.type = is_tcp ? segment_type(number_at<std::uint8_t>(frame, ip.end + 13), !packet.bytes.empty())
                         : Packet::Type::datagram;
    packet.from.port = number_at<std::uint16_t>(frame, ip.end);
    packet.to.port = number_at<std::uint16_t>(frame, ip.end + 2);
  } else if (reports_unreachable(frame, ip)) {
    const IpHeader quoted = ip_header_at(frame, data);
    packet.type = Packet::Type::unreachable;
    packet.from.port = number_at<std::uint16_t>(frame, quoted.end + 2);
    packet.to.port = number_at<std::uint16_t>(frame, quoted.end);
  }
  return packet;
}

bool was_sent_on_loopback(const Packet& packet) {
  return packet.headers.compare(kVirtioHeader + ETH_ALEN, ETH_ALEN, kLoopbackHardware) == 0;
}

std::string headers_for_receiver(const Packet& packet) {
  std::string headers = packet.headers;
  const bool is_for_group = number_at<std::uint8_t>(headers, kVirtioHeader) % 2 != 0;
  if (is_for_group) return headers;
  const std::string address =
      was_sent_on_loopback(packet) ? std::string{kLoopbackHardware} : hardware_address_of(packet.receiver);
  headers.replace(kVirtioHeader, ETH_ALEN, address);
  return headers;
}

}  // namespace tools::live
