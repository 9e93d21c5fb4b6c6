#include "sim/process/sockets/socket_layer.hpp"

#include <linux/netlink.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include <cerrno>

#include "sim/process/sockets/poll_results.hpp"

namespace tools::program {
namespace {

using sim::sockets::Connection;
using sim::sockets::Endpoint;

constexpr long kEpollWithTimespec = 441;  // SYS_epoll_pwait2, which older headers lack

Answer bind_socket(const SocketCall& on) {
  Endpoint to;
  if (on.bell.netlink) return {};
  const long failed = on.read_address(on.call.argument(1), on.call.argument(2), to);
  return {failed != 0 ? failed : on.stack.bind(on.socket, to)};
}

Outcome connect_socket(const SocketCall& on) {
  Endpoint to;
  if (on.bell.netlink) return Answer{};
  if (read_value<sa_family_t>(on.thread, on.call.argument(1)) == AF_UNSPEC)
    return on.stack.disconnect(on.socket), Answer{};
  long result = on.read_address(on.call.argument(1), on.call.argument(2), to);
  if (result == 0) result = on.stack.connect(on.socket, to);
  if (result != -EINPROGRESS && result != -EALREADY) return Answer{result};
  if (on.socket.is_in(Connection::State::connecting))
    return on.wait(SocketCall::For::output, 0, static_cast<int>(-result));
  return Answer{on.may_wait() ? on.stack.connect(on.socket, to) : result};
}

Answer tell_address(const SocketCall& on, Endpoint endpoint) {
  Buffer{on.call.argument(1), on.call.argument(2)}.fill(on.thread, on.address_bytes(endpoint));
  return {};
}

std::optional<Outcome> count_bytes(const SocketCall& on) {
  const int request = on.call.number(1);
  if (request != FIONREAD && request != SIOCOUTQ) return std::nullopt;
  if (on.socket.listens()) return Answer{-EINVAL};
  std::size_t count = 0;
  if (const auto& connection = on.socket.connection)
    count = request == FIONREAD ? connection->input().size() : connection->unacknowledged();
  if (request == FIONREAD && !on.socket.datagrams.empty()) count = on.socket.datagrams.front().bytes.size();
  return Answer{write_value(on.thread, on.call.argument(2), static_cast<int>(count)) ? 0 : -EFAULT};
}

}  // namespace

std::vector<long> SocketLayer::numbers() const {
  return {SYS_socket,      SYS_bind,        SYS_listen,        SYS_connect,    SYS_accept, SYS_accept4, SYS_shutdown,
          SYS_getsockname, SYS_getpeername, SYS_setsockopt,    SYS_getsockopt, SYS_ioctl,  SYS_read,    SYS_readv,
          SYS_recvfrom,    SYS_recvmsg,     SYS_recvmmsg,      SYS_write,      SYS_writev, SYS_sendto,  SYS_sendmsg,
          SYS_sendmmsg,    SYS_sendfile,    SYS_select,        SYS_pselect6,   SYS_poll,   SYS_ppoll,   SYS_epoll_ctl,
          SYS_epoll_wait,  SYS_epoll_pwait, kEpollWithTimespec};
}

std::optional<Outcome> SocketLayer::on_call(const Call& call) {
  if (std::exchange(call.machine.files_closed, false)) bells_.close_unused();
  switch (call.which()) {
    case SYS_socket:
      return open(call);
    case SYS_epoll_ctl:
      return note_watch(call, bells_), std::nullopt;
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
    case kEpollWithTimespec:
      complete_epoll(call, bells_);
      break;
    case SYS_poll:
    case SYS_ppoll:
    case SYS_select:
    case SYS_pselect6:
      break;
    default:
      return on_descriptor(call);
  }
  return std::nullopt;
}

bool SocketLayer::poll(pollfd& file, const struct stat& about) {
  const Bell* const bell = bells_.find(about);
  if (bell != nullptr) file.revents = static_cast<short>(events_of(bell->socket, static_cast<unsigned>(file.events)));
  return bell != nullptr;
}

Outcome SocketLayer::open(const Call& call) {
  constexpr int kMultipath = 262;  // IPPROTO_MPTCP, which Go tries first
  const int family = call.number(0), type = call.number(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC), protocol = call.number(2);
  if (family == AF_UNIX) return MakeCall{};
  const bool internet = family == AF_INET || family == AF_INET6,
             netlink = family == AF_NETLINK && protocol == NETLINK_ROUTE;
  const bool tcp = internet && type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP);
  const bool udp = internet && type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP);
  if (!tcp && !udp && !netlink) {
    if (protocol != kMultipath)
      call.machine.warn("asks for a socket of family " + std::to_string(family) + ", type " + std::to_string(type) +
                        " and protocol " + std::to_string(protocol) +
                        ", which is not simulated; use TCP, UDP or Unix sockets");
    return Answer{internet ? -EPROTONOSUPPORT : -EAFNOSUPPORT};
  }
  using sim::sockets::Protocol;
  if (Bell* const bell =
          bells_.give(call, stack_.open(tcp ? Protocol::tcp : Protocol::udp, family == AF_INET6), call.number(1)))
    bell->netlink = netlink;
  return CallMade{};
}

std::optional<Outcome> SocketLayer::on_descriptor(const Call& call) {
  const auto& [file, about] = file_of(call);
  if (!S_ISSOCK(about.st_mode)) return std::nullopt;
  // These work on any socket.
  if (call.which() == SYS_ioctl && call.number(1) >= SIOCADDRT && call.number(1) <= (SIOCADDRT | 0xFF))
    return ask_interface(call, stack_.address());
  Bell* const bell = bells_.find(about);
  if (bell == nullptr) return unix_.on_call(call);
  std::optional<Outcome> outcome = on_socket({call, stack_, *bell});
  bells_.ring();
  Bells::quiet(*bell, file);
  return outcome;
}

std::optional<Outcome> SocketLayer::on_socket(const SocketCall& on) {
  const Call& call = on.call;
  switch (call.which()) {
    case SYS_bind:
      return bind_socket(on);
    case SYS_listen:
      return Answer{stack_.listen(on.socket, static_cast<unsigned>(call.number(1)))};
    case SYS_connect:
      return connect_socket(on);
    case SYS_accept:
      return accept(on, 0);
    case SYS_accept4:
      return accept(on, call.number(3));
    case SYS_shutdown:
      if (static_cast<unsigned>(call.number(1)) > SHUT_RDWR) return Answer{-EINVAL};
      return Answer{stack_.shutdown(on.socket, call.number(1) != SHUT_WR, call.number(1) != SHUT_RD)};
    case SYS_getsockname:
      return tell_address(on, on.bell.netlink ? Endpoint{0, kNetlinkPort} : on.socket.local);
    case SYS_getpeername:
      if (on.is_stream() ? !on.socket.is_in(Connection::State::open) : on.socket.peer.port == 0)
        return Answer{-ENOTCONN};
      return tell_address(on, on.socket.peer);
    case SYS_setsockopt:
      return set_option(on);
    case SYS_getsockopt:
      return get_option(on);
    case SYS_ioctl:
      return count_bytes(on);
    default:
      return transfer(on);
  }
}

Outcome SocketLayer::accept(const SocketCall& on, int flags) {
  if (!on.socket.listens()) return Answer{on.is_stream() ? -EINVAL : -EOPNOTSUPP};
  sim::sockets::Socket* const accepted = stack_.accept(on.socket);
  if (accepted == nullptr) return on.wait(SocketCall::For::input, 0, EAGAIN);
  on.on_progress();
  tell_address(on, accepted->peer);
  bells_.give(on.call, *accepted, flags);
  return CallMade{};
}

}  // namespace tools::program
