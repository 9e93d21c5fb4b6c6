#include "net/mesh/caller.hpp"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <cstring>
#include <fstream>
#include <optional>

namespace net {
namespace {

using boost::asio::ip::tcp;

void copy_address(const boost::asio::ip::address& address, void* to) {
  if (address.is_v4())
    std::memcpy(to, address.to_v4().to_bytes().data(), sizeof(in_addr));
  else
    std::memcpy(to, address.to_v6().to_bytes().data(), sizeof(in6_addr));
}

// The socket of this machine that is connected from `from` to `to`.
std::optional<inet_diag_msg> find_socket(const tcp::endpoint& from, const tcp::endpoint& to) {
  struct {
    nlmsghdr head;
    inet_diag_req_v2 body;
  } request{};
  request.head.nlmsg_len = sizeof request;
  request.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.head.nlmsg_flags = NLM_F_REQUEST;
  request.body.sdiag_family = from.address().is_v4() ? AF_INET : AF_INET6;
  request.body.sdiag_protocol = IPPROTO_TCP;
  inet_diag_sockid& id = request.body.id;
  id.idiag_sport = htons(from.port());
  id.idiag_dport = htons(to.port());
  copy_address(from.address(), id.idiag_src);
  copy_address(to.address(), id.idiag_dst);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
  struct {
    nlmsghdr head;
    inet_diag_msg body;
  } answer{};
  const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (kernel < 0) return std::nullopt;
  const bool found = ::send(kernel, &request, sizeof request, 0) > 0 &&
                     ::recv(kernel, &answer, sizeof answer, MSG_DONTWAIT) == sizeof answer &&
                     answer.head.nlmsg_type == SOCK_DIAG_BY_FAMILY;
  ::close(kernel);
  // Without such a connection, the kernel names a listener at that port.
  return found && answer.body.idiag_state != TCP_LISTEN ? std::optional{answer.body} : std::nullopt;
}

// In a user namespace, all users that it does not map have the id of `nobody`.
bool may_be_anybody(uid_t user) {
  constexpr uid_t kUnmapped = 65'534;
  if (user != kUnmapped) return false;
  std::uint64_t inside = 0, outside = 0, count = 0;
  std::ifstream map{"/proc/self/uid_map"};
  return map >> inside >> outside >> count && count != UINT32_MAX;
}

}  // namespace

Caller caller_at(const tcp::socket& socket) {
  boost::system::error_code no_peer, no_address;
  const tcp::endpoint theirs = socket.remote_endpoint(no_peer), ours = socket.local_endpoint(no_address);
  if (no_peer || no_address) return Caller::unknown;
  const std::optional<inet_diag_msg> other_end = find_socket(theirs, ours);
  // A kernel that does not even find this end says nothing about the other.
  if (!other_end) return find_socket(ours, theirs) ? Caller::stranger : Caller::unknown;
  if (other_end->idiag_inode == 0) return Caller::unknown;  // it is closed, and then shows the user 0
  const uid_t user = other_end->idiag_uid;
  if (user != 0 && user != geteuid()) return Caller::stranger;
  return may_be_anybody(user) ? Caller::unknown : Caller::own_user;
}

}  // namespace net
