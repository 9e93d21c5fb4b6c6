#include "sim/programs/live/node_sockets.hpp"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cstring>

namespace tools::live {
namespace {

using sim::sockets::Protocol;

inet_diag_req_v2 request_for(Protocol protocol, int family) {
  inet_diag_req_v2 request{};
  request.sdiag_family = static_cast<std::uint8_t>(family);
  request.sdiag_protocol = protocol == Protocol::tcp ? IPPROTO_TCP : IPPROTO_UDP;
  request.idiag_states = protocol == Protocol::tcp ? 1U << TCP_LISTEN : ~0U;  // only a listing heeds them
  std::ranges::fill(request.id.idiag_cookie, INET_DIAG_NOCOOKIE);
  return request;
}

}  // namespace

// A missing module would later look like a missing socket.
NodeSockets::NodeSockets() : kernel_{NETLINK_SOCK_DIAG} {
  for (const Protocol protocol : {Protocol::tcp, Protocol::udp})
    kernel_.require(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, bytes_of(request_for(protocol, AF_INET)),
                    "`localhost: shared` needs the kernel's modules tcp_diag and udp_diag");
}

// The request's source is the socket's own end for TCP, but the other end for UDP.
bool NodeSockets::takes(Protocol protocol, const sim::sockets::Packet& packet) const {
  const sim::sockets::Endpoint source = protocol == Protocol::tcp ? packet.to : packet.from;
  const sim::sockets::Endpoint destination = protocol == Protocol::tcp ? packet.from : packet.to;
  const bool is_v6 = packet.to.ip == sim::sockets::kLoopback6;
  const std::size_t last_word = is_v6 ? 3 : 0;
  inet_diag_req_v2 request = request_for(protocol, is_v6 ? AF_INET6 : AF_INET);
  request.id.idiag_src[last_word] = htonl(source.ip);
  request.id.idiag_sport = htons(source.port);
  request.id.idiag_dst[last_word] = htonl(destination.ip);
  request.id.idiag_dport = htons(destination.port);
  return kernel_.ask(SOCK_DIAG_BY_FAMILY, 0, bytes_of(request)).error == 0;
}

std::set<std::uint16_t> NodeSockets::served_ports(Protocol protocol) const {
  std::set<std::uint16_t> ports;
  for (const int family : {AF_INET, AF_INET6}) {
    const Netlink::Answer listing =
        kernel_.ask(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, bytes_of(request_for(protocol, family)));
    for (const std::string& message : listing.messages) {
      inet_diag_msg socket{};
      std::memcpy(&socket, message.data(), sizeof socket);
      ports.insert(ntohs(socket.id.idiag_sport));
    }
  }
  return ports;
}

}  // namespace tools::live
