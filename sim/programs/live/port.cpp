#include "sim/programs/live/port.hpp"

#include <fcntl.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <linux/veth.h>
#include <net/if.h>
#include <net/route.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>

#include <atomic>
#include <bit>
#include <csignal>

#include "sim/kernel/tcp_ip/packet.hpp"
#include "sim/programs/live/frame.hpp"
#include "sim/programs/live/host.hpp"
#include "sim/programs/live/loopback.hpp"
#include "sim/programs/live/netlink.hpp"
#include "sim/scenario/servers.hpp"

namespace tools::live {
namespace {

void configure(unsigned long what, void* request) {
  const Descriptor any{socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
  checked(ioctl(any.get(), what, request), "configuring a network");
}

sockaddr socket_address(sim::sockets::Ip ip) {
  return std::bit_cast<sockaddr>(sockaddr_in{AF_INET, 0, {htonl(ip)}, {}});
}

void raise_device(const std::string& name, short flags = IFF_UP) {
  ifreq request{};
  name.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_flags = flags;
  configure(SIOCSIFFLAGS, &request);
}

// The nodes have no ARP. So a partition is silent, as in the simulation.
void configure_node(sim::sockets::Ip ip) {
  raise_loopback();
  ifreq request{{"eth0"}, {socket_address(ip)}};
  configure(SIOCSIFADDR, &request);
  request.ifr_addr = socket_address(sim::sockets::kSubnetMask);
  configure(SIOCSIFNETMASK, &request);
  raise_device("eth0", IFF_UP | IFF_NOARP | IFF_MULTICAST);
  rtentry everywhere{};
  everywhere.rt_dst = everywhere.rt_genmask = socket_address(0);
  everywhere.rt_flags = RTF_UP;
  everywhere.rt_dev = request.ifr_name;
  configure(SIOCADDRT, &everywhere);
}

// While it exists, this thread is in another network. The sockets that it opens stay there.
class NetworkVisit {
 public:
  explicit NetworkVisit(const Descriptor& network)
      : home_{checked(open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC), "a namespace")} {
    checked(setns(network.get(), CLONE_NEWNET), "setns");
  }
  ~NetworkVisit() { setns(home_.get(), CLONE_NEWNET); }
  NetworkVisit(const NetworkVisit&) = delete;
  NetworkVisit& operator=(const NetworkVisit&) = delete;

 private:
  Descriptor home_;
};

// `name` here, and eth0 in `network`. Unlike TUN, a veth pair needs no device file.
void add_veth(const std::string& name, int network, core::Member node) {
  const std::string peer = bytes_of(ifinfomsg{}) + attribute(IFLA_IFNAME, {"eth0", 5}) +
                           attribute(IFLA_ADDRESS, hardware_address_of(node)) +
                           attribute(IFLA_NET_NS_FD, bytes_of(network));
  const std::string kind =
      attribute(IFLA_INFO_KIND, "veth") + attribute(IFLA_INFO_DATA, attribute(VETH_INFO_PEER, peer));
  const std::string body = bytes_of(ifinfomsg{}) + attribute(IFLA_IFNAME, name + '\0') + attribute(IFLA_LINKINFO, kind);
  Netlink{NETLINK_ROUTE}.require(RTM_NEWLINK, NLM_F_CREATE, body, "a veth device");
}

// virtio's header carries unfinished checksums, and segments of up to 64 KiB.
Descriptor packet_socket(const std::string& device, std::uint16_t protocol) {
  Descriptor wire{checked(socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), "a packet socket")};
  constexpr int kOn = 1;
  constexpr int kRoom = 8 << 20;
  checked(setsockopt(wire.get(), SOL_PACKET, PACKET_VNET_HDR, &kOn, sizeof kOn), "PACKET_VNET_HDR");
  for (const int option : {SO_RCVBUF, SO_RCVBUFFORCE, SO_SNDBUF})
    setsockopt(wire.get(), SOL_SOCKET, option, &kRoom, sizeof kRoom);
  sockaddr_ll link{};
  link.sll_family = AF_PACKET;
  link.sll_protocol = htons(protocol);
  link.sll_ifindex = static_cast<int>(if_nametoindex(device.c_str()));
  checked(bind(wire.get(), reinterpret_cast<const sockaddr*>(&link), sizeof link), "bind");
  return wire;
}

}  // namespace

void raise_loopback() {
  raise_device("lo");
}

Port::Port(core::Member node, const sim::sockets::Subnet& subnet) {
  static std::atomic<int> ports = 0;
  const Child owner{[] { checked(unshare(CLONE_NEWUSER | CLONE_NEWNET), "unshare"); },
                    [] { prctl(PR_SET_PDEATHSIG, SIGKILL); },
                    [] {
                      for (;;) pause();
                    }};
  const std::string id = std::to_string(owner.id());
  map_node_user(owner.id());
  user = Descriptor{checked(open(("/proc/" + id + "/ns/user").c_str(), O_RDONLY | O_CLOEXEC), "a namespace")};
  network = Descriptor{checked(open(("/proc/" + id + "/ns/net").c_str(), O_RDONLY | O_CLOEXEC), "a namespace")};
  const std::string device = "port" + std::to_string(++ports);
  add_veth(device, network.get(), node);
  raise_device(device);
  wire = packet_socket(device, ETH_P_IP);
  const NetworkVisit visit{network};
  configure_node(sim::address_of(node));
  if (!subnet.shared_localhost) return;
  loopback = packet_socket("lo", ETH_P_ALL);
  divert_loopback(loopback.get());
  divide_free_ports(node, subnet.names.size());
  sockets.emplace();
}

}  // namespace tools::live
