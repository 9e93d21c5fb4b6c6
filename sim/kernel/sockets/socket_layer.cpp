#include "sim/kernel/sockets/socket_layer.hpp"

#include <linux/netlink.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include <cerrno>

#include "sim/kernel/sockets/poll_results.hpp"

namespace tools::program {
namespace {

using sim::sockets::Connection;
using sim::sockets::Endpoint;

Answer tell_address(const SocketCall& on, Endpoint endpoint) {
  Buffer{on.call.argument(1), on.call.argument(2)}.fill(on.thread, on.address_bytes(endpoint));
  return {};
}

Outcome count_bytes(const SocketCall& on) {
  const int request = on.call.number(1);
  if (request != FIONREAD && request != SIOCOUTQ) return MakeCall{};
  if (on.socket.listens()) return Answer{-EINVAL};
  std::size_t count = 0;
  if (const auto& connection = on.socket.connection)
    count = request == FIONREAD ? connection->input().size() : connection->unacknowledged();
  if (request == FIONREAD && !on.socket.datagrams.empty()) count = on.socket.datagrams.front().bytes.size();
  return Answer{write_value(on.thread, on.call.argument(2), static_cast<int>(count)) ? 0 : -EFAULT};
}

Outcome on_bell(const Call& call, Bell& bell, SocketHandler& handle) {
  SocketLayer& layer = *call.layers().sockets;
  Outcome outcome = handle({call, layer.stack(), bell});
  layer.bells().ring();
  Bells::quiet(bell, file_of(call).file);
  return outcome;
}

class NetworkSocket final : public File {
 public:
  explicit NetworkSocket(Bell& bell) : bell_{bell} {}  // it lasts as long as any descriptor

  [[nodiscard]] std::string_view kind() const override { return "network socket"; }
  Outcome read(const Call& call) override { return on_bell(call, bell_, transfer); }
  Outcome write(const Call& call) override { return on_bell(call, bell_, transfer); }
  Outcome control(const Call& call) override { return on_bell(call, bell_, count_bytes); }
  short poll(const Call& /*call*/, const Descriptor& /*file*/, short events) override {
    return static_cast<short>(events_of(bell_.socket, static_cast<unsigned>(events)));
  }

 private:
  Bell& bell_;
};

Bell* give_socket(const Call& call, sim::sockets::Socket& socket, int flags) {
  Bell* const bell = call.layers().sockets->bells().give(call, socket, flags);
  if (bell == nullptr) return nullptr;
  socket.inode = call.layers().view->number_of(bell->key.second);
  call.machine.files[bell->key] = std::make_shared<NetworkSocket>(*bell);
  return bell;
}

}  // namespace

std::optional<Outcome> open_socket(const Call& call) {
  constexpr int kMultipath = 262;  // IPPROTO_MPTCP, which Go tries first
  const int family = call.number(0), type = call.number(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC), protocol = call.number(2);
  if (family == AF_UNIX) return MakeCall{};
  const bool internet = family == AF_INET || family == AF_INET6,
             netlink = family == AF_NETLINK && (protocol == NETLINK_ROUTE || protocol == NETLINK_SOCK_DIAG);
  const bool tcp = internet && type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP);
  const bool udp = internet && type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP);
  if (!tcp && !udp && !netlink) {
    if (protocol != kMultipath)
      call.warn("asks for a socket of family " + std::to_string(family) + ", type " + std::to_string(type) +
                " and protocol " + std::to_string(protocol) +
                ", which is not simulated; use TCP, UDP or Unix sockets, or try `bellwether live`");
    return Answer{internet ? -EPROTONOSUPPORT : -EAFNOSUPPORT};
  }
  using sim::sockets::Protocol;
  if (Bell* const bell = give_socket(
          call, call.layers().sockets->stack().open(tcp ? Protocol::tcp : Protocol::udp, family == AF_INET6),
          call.number(1)))
    bell->netlink = netlink;
  return CallMade{};
}

Outcome accept_from(const SocketCall& on) {
  if (!on.socket.listens()) return Answer{on.is_stream() ? -EINVAL : -EOPNOTSUPP};
  sim::sockets::Socket* const accepted = on.stack.accept(on.socket);
  if (accepted == nullptr) return on.wait(SocketCall::For::input, 0, EAGAIN);
  on.on_progress();
  tell_address(on, accepted->peer);
  give_socket(on.call, *accepted, on.call.number(Role::flags));
  return CallMade{};
}

Outcome bind_socket(const SocketCall& on) {
  Endpoint to;
  if (on.bell.netlink) return Answer{};
  const long failed = on.read_address(on.call.argument(1), on.call.argument(2), to);
  return Answer{failed != 0 ? failed : on.stack.bind(on.socket, to)};
}

Outcome connect_to(const SocketCall& on) {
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

Outcome listen_at(const SocketCall& on) {
  return Answer{on.stack.listen(on.socket, static_cast<unsigned>(on.call.number(1)))};
}

Outcome shut_down(const SocketCall& on) {
  const auto how = static_cast<unsigned>(on.call.number(1));
  return Answer{how > SHUT_RDWR ? -EINVAL : on.stack.shutdown(on.socket, how != SHUT_WR, how != SHUT_RD)};
}

Outcome own_address(const SocketCall& on) {
  return tell_address(on, on.bell.netlink ? Endpoint{0, kNetlinkPort} : on.socket.local);
}

Outcome peer_address(const SocketCall& on) {
  if (on.is_stream() ? !on.socket.is_in(Connection::State::open) : on.socket.peer.port == 0) return Answer{-ENOTCONN};
  return tell_address(on, on.socket.peer);
}

std::optional<Outcome> ask_interfaces(const Call& call) {
  const bool of_interface = call.number(1) >= SIOCADDRT && call.number(1) <= (SIOCADDRT | 0xFF);
  if (of_interface && S_ISSOCK(file_of(call).about.st_mode))
    return ask_interface(call, call.layers().sockets->stack().address());
  return std::nullopt;
}

std::optional<Outcome> by_socket(const Call& call, SocketHandler* network, UnixStep local) {
  SocketLayer& layer = *call.layers().sockets;
  const struct stat& about = file_of(call).about;
  Bell* const bell = layer.bells().find(about);
  if (bell != nullptr && network != nullptr) return on_bell(call, *bell, *network);
  if (bell == nullptr && local != nullptr && S_ISSOCK(about.st_mode)) return (layer.unix_names().*local)(call);
  return std::nullopt;
}

}  // namespace tools::program
