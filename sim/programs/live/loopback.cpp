#include "sim/programs/live/loopback.hpp"

#include <linux/filter.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netinet/in.h>

#include <array>
#include <fstream>

#include "sim/programs/live/host.hpp"
#include "sim/programs/live/netlink.hpp"

namespace tools::live {
namespace {

// Linux drops a frame for a foreign hardware address, but shows it to packet sockets. This needs no firewall module.
void give_foreign_address(std::uint8_t family, const std::string& ip) {
  const std::string foreign{2, 0, 0, 0, 0, 1};
  ndmsg neighbour{};
  neighbour.ndm_family = family;
  neighbour.ndm_ifindex = static_cast<int>(if_nametoindex("lo"));
  neighbour.ndm_state = NUD_PERMANENT;
  const std::string body = bytes_of(neighbour) + attribute(NDA_DST, ip) + attribute(NDA_LLADDR, foreign);
  Netlink{NETLINK_ROUTE}.require(RTM_NEWNEIGH, NLM_F_CREATE | NLM_F_REPLACE, body, "sharing localhost");
}

// The wire would otherwise read each frame twice, and also those that were written to it.
void read_only_foreign_frames(int wire) {
  constexpr auto kFrameType = static_cast<std::uint32_t>(SKF_AD_OFF + SKF_AD_PKTTYPE);
  constexpr std::uint32_t kAllBytes = UINT32_MAX;
  std::array<sock_filter, 4> steps{{
      BPF_STMT(BPF_LD | BPF_ABS, kFrameType),
      BPF_JUMP(BPF_JMP | BPF_JEQ, PACKET_OTHERHOST, 0, 1),
      BPF_STMT(BPF_RET, kAllBytes),
      BPF_STMT(BPF_RET, 0),
  }};
  const sock_fprog filter{steps.size(), steps.data()};
  checked(setsockopt(wire, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), "a packet filter");
}

// On eth0 too, since a socket that is bound to 127.0.0.1 may call another node by its name.
void accept_loopback_addresses() {
  const std::filesystem::path settings = "/proc/sys/net/ipv4/conf";
  write_text(settings / "all/route_localnet", "1");
  write_text(settings / "all/accept_local", "1");
  for (const char* device : {"all", "lo", "eth0"}) write_text(settings / device / "rp_filter", "0");
}

bool has_ipv6() {
  return std::ifstream{"/proc/sys/net/ipv6/conf/lo/disable_ipv6"}.get() == '0';
}

}  // namespace

void divert_loopback(int wire) {
  read_only_foreign_frames(wire);
  accept_loopback_addresses();
  give_foreign_address(AF_INET, bytes_of(in_addr{INADDR_ANY}));  // on `lo`, it stands for all addresses
  if (has_ipv6()) give_foreign_address(AF_INET6, bytes_of(in6addr_loopback));
}

void divide_free_ports(core::Member node, std::size_t nodes) {
  constexpr std::size_t kFirstFreePort = 32'768;
  constexpr std::size_t kFreePorts = 28'232;
  const std::size_t share = kFreePorts / nodes / 2 * 2;  // Linux logs a complaint about an odd one
  const std::size_t first = kFirstFreePort + share * node;
  write_text("/proc/sys/net/ipv4/ip_local_port_range", std::to_string(first) + " " + std::to_string(first + share - 1));
}

}  // namespace tools::live
