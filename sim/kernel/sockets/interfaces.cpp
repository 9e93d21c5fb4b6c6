// The two ways to ask for a computer's interfaces: netlink, as getifaddrs() and Go do, and ioctl(). By netlink, ss also
// lists its sockets, and a server asks who owns the other end of a connection.
#include <linux/inet_diag.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <bit>
#include <cerrno>

#include "sim/kernel/sockets/socket_call.hpp"
#include "sim/kernel/system/fixed_files.hpp"
#include "sim/kernel/system/socket_table.hpp"

namespace tools::program {
namespace {

using sim::sockets::Ip;

struct Interface {
  std::string name;
  int index, mtu;
  Ip ip, mask;
  std::uint16_t flags, hardware;

  [[nodiscard]] std::string link_address() const {
    return hardware == ARPHRD_ETHER ? hardware_address_at(ip) : std::string(6, '\0');
  }
};

std::array<Interface, 2> interfaces_of(Ip own) {
  return {{{"lo", 1, 65'536, sim::sockets::kLoopback, 0xFF000000, IFF_UP | IFF_RUNNING | IFF_LOOPBACK, ARPHRD_LOOPBACK},
           {"eth0", 2, 1500, own, sim::sockets::kSubnetMask, IFF_UP | IFF_RUNNING | IFF_BROADCAST | IFF_MULTICAST,
            ARPHRD_ETHER}}};
}

std::string attribute(std::uint16_t type, const std::string& value) {
  std::string bytes = bytes_of(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type}) + value;
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

std::string link_message(const Interface& one) {
  return bytes_of(ifinfomsg{AF_UNSPEC, 0, one.hardware, one.index, one.flags, 0}) +
         attribute(IFLA_IFNAME, one.name + '\0') + attribute(IFLA_MTU, bytes_of(one.mtu)) +
         attribute(IFLA_TXQLEN, bytes_of(1000)) + attribute(IFLA_ADDRESS, one.link_address());
}

std::string address_message(const Interface& one) {
  const bool local = one.hardware == ARPHRD_LOOPBACK;
  const ifaddrmsg head{AF_INET, static_cast<std::uint8_t>(std::popcount(one.mask)), IFA_F_PERMANENT,
                       static_cast<std::uint8_t>(local ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE),
                       static_cast<unsigned>(one.index)};
  return bytes_of(head) + attribute(IFA_ADDRESS, bytes_of(htonl(one.ip))) +
         attribute(IFA_LOCAL, bytes_of(htonl(one.ip))) +
         (local ? "" : attribute(IFA_BROADCAST, bytes_of(htonl(one.ip | ~one.mask)))) +
         attribute(IFA_LABEL, one.name + '\0');
}

std::string route_message(const Interface& one) {
  const rtmsg head{AF_INET,
                   static_cast<std::uint8_t>(std::popcount(one.mask)),
                   0,
                   0,
                   RT_TABLE_MAIN,
                   RTPROT_KERNEL,
                   RT_SCOPE_LINK,
                   RTN_UNICAST,
                   0};
  return bytes_of(head) + attribute(RTA_DST, bytes_of(htonl(one.ip & one.mask))) +
         attribute(RTA_PREFSRC, bytes_of(htonl(one.ip))) + attribute(RTA_OIF, bytes_of(one.index));
}

// An ifreq; empty: the request is not known.
std::string interface_answer(const Interface& one, int request) {
  const auto address = [](Ip ip) { return bytes_of(sockaddr_in{AF_INET, 0, {htonl(ip)}, {}}); };
  const std::map<int, std::string> values{{SIOCGIFNAME, bytes_of(one.index)},
                                          {SIOCGIFINDEX, bytes_of(one.index)},
                                          {SIOCGIFFLAGS, bytes_of(one.flags)},
                                          {SIOCGIFMTU, bytes_of(one.mtu)},
                                          {SIOCGIFADDR, address(one.ip)},
                                          {SIOCGIFNETMASK, address(one.mask)},
                                          {SIOCGIFBRDADDR, address(one.ip | ~one.mask)},
                                          {SIOCGIFHWADDR, bytes_of(one.hardware) + one.link_address()}};
  if (!values.contains(request)) return "";
  return bytes_of(value_in<ifreq>(one.name + std::string(IFNAMSIZ - one.name.size(), '\0') + values.at(request)));
}

Answer list_interfaces(const Call& call, Ip own) {
  auto list = read_value<ifconf>(call.thread.id, call.argument(2));
  std::string all;
  for (const Interface& one : interfaces_of(own))
    if (list.ifc_buf == nullptr || std::cmp_less_equal(all.size() + sizeof(ifreq), list.ifc_len))
      all += interface_answer(one, SIOCGIFADDR);
  write_memory(call.thread.id, reinterpret_cast<Address>(list.ifc_buf), all.data(), all.size());
  list.ifc_len = static_cast<int>(all.size());
  return {write_value(call.thread.id, call.argument(2), list) ? 0 : -EFAULT};
}

std::string socket_message(const ListedSocket& one, std::uint8_t family) {
  const auto id = value_in<inet_diag_sockid>(bytes_of(htons(one.local_port)) + bytes_of(htons(one.peer_port)) +
                                             bytes_of(one.local) + bytes_of(one.peer));
  return bytes_of(inet_diag_msg{family, one.state, 0, 0, id, 0, one.unread, one.unsent, kUserId, one.inode});
}

std::vector<std::string> socket_messages(const sim::sockets::Stack& stack, const inet_diag_req_v2& asked) {
  using sim::sockets::Protocol;
  std::vector<std::string> all;
  if (asked.sdiag_protocol != IPPROTO_TCP && asked.sdiag_protocol != IPPROTO_UDP) return all;
  for (const ListedSocket& one : list_sockets(
           stack, asked.sdiag_protocol == IPPROTO_TCP ? Protocol::tcp : Protocol::udp, asked.sdiag_family == AF_INET6))
    if ((asked.idiag_states >> one.state & 1) != 0) all.push_back(socket_message(one, asked.sdiag_family));
  return all;
}

// The TCP socket with the two ends that are asked for, whatever its family; empty: there is none.
std::string connection_message(const sim::sockets::Stack& stack, const inet_diag_req_v2& asked) {
  const inet_diag_sockid& id = asked.id;
  const std::size_t asked_word = asked.sdiag_family == AF_INET6 ? 3 : 0;  // which has the simulated address
  for (const bool v6 : {false, true})
    for (const ListedSocket& one : list_sockets(stack, sim::sockets::Protocol::tcp, v6))
      if (one.local_port == ntohs(id.idiag_sport) && one.peer_port == ntohs(id.idiag_dport) &&
          one.local[v6 ? 3 : 0] == id.idiag_src[asked_word] && one.peer[v6 ? 3 : 0] == id.idiag_dst[asked_word])
        return socket_message(one, v6 ? AF_INET6 : AF_INET);
  return "";
}

// The types of rtnetlink come in fours: new, delete, get and set.
bool asks_for_change(const nlmsghdr& request) {
  const bool reads = request.nlmsg_type % 4 == RTM_GETLINK % 4 || (request.nlmsg_flags & NLM_F_DUMP) == NLM_F_DUMP;
  return !reads && (request.nlmsg_flags & NLM_F_ACK) != 0;
}

}  // namespace

void answer_netlink(const SocketCall& on, std::string_view request) {
  const auto asked = value_in<nlmsghdr>(request);
  const auto reply = [&](std::uint16_t type, const std::string& body) {
    const nlmsghdr head{static_cast<std::uint32_t>(sizeof head + body.size()), type, NLM_F_MULTI, asked.nlmsg_seq,
                        kNetlinkPort};
    on.stack.queue_datagram(on.socket, {.bytes = bytes_of(head) + body});
  };
  if (asks_for_change(asked)) {
    reply(NLMSG_ERROR, bytes_of(nlmsgerr{-EPERM, asked}));
    return;
  }
  if (asked.nlmsg_type == SOCK_DIAG_BY_FAMILY && request.size() >= sizeof asked + sizeof(inet_diag_req_v2)) {
    const auto sockets = value_in<inet_diag_req_v2>(request.substr(sizeof asked));
    if ((asked.nlmsg_flags & NLM_F_DUMP) == 0 && sockets.sdiag_protocol == IPPROTO_TCP) {
      const std::string one = connection_message(on.stack, sockets);
      return one.empty() ? reply(NLMSG_ERROR, bytes_of(nlmsgerr{-ENOENT, asked})) : reply(SOCK_DIAG_BY_FAMILY, one);
    }
    for (const std::string& one : socket_messages(on.stack, sockets)) reply(SOCK_DIAG_BY_FAMILY, one);
  }
  for (const Interface& one : interfaces_of(on.stack.address())) {
    if (asked.nlmsg_type == RTM_GETLINK) reply(RTM_NEWLINK, link_message(one));
    if (asked.nlmsg_type == RTM_GETADDR) reply(RTM_NEWADDR, address_message(one));
    if (asked.nlmsg_type == RTM_GETROUTE && one.hardware == ARPHRD_ETHER) reply(RTM_NEWROUTE, route_message(one));
  }
  reply(NLMSG_DONE, bytes_of(0));
}

Answer ask_interface(const Call& call, Ip own) {
  const int request = call.number(1);
  if (request == SIOCGIFCONF) return list_interfaces(call, own);
  const auto asked = read_value<ifreq>(call.thread.id, call.argument(2));
  for (const Interface& one : interfaces_of(own)) {
    if (request == SIOCGIFNAME ? asked.ifr_ifindex != one.index
                               : std::strncmp(asked.ifr_name, one.name.c_str(), IFNAMSIZ) != 0)
      continue;
    const std::string answer = interface_answer(one, request);
    if (answer.empty()) return {-EPERM};
    return {write_memory(call.thread.id, call.argument(2), answer.data(), answer.size()) ? 0 : -EFAULT};
  }
  return {-ENODEV};
}

}  // namespace tools::program
