#include "sim/kernel/sockets/socket_call.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/netlink.h>

#include <cerrno>

namespace tools::program {

void Buffer::fill(pid_t thread, const std::string& bytes, bool whole) const {
  if (at == 0) return;
  const std::size_t size = std::min<std::size_t>(read_value<socklen_t>(thread, size_at), bytes.size());
  write_memory(thread, at, bytes.data(), size);
  write_value(thread, size_at, static_cast<socklen_t>(whole ? bytes.size() : size));
}

std::string_view SocketCall::option(int level, int name) const {
  const auto found = socket.options.given.find({level, name});
  return found == socket.options.given.end() ? std::string_view{} : found->second;
}

long SocketCall::read_address(Address at, std::size_t size, sim::sockets::Endpoint& out) const {
  if (static_cast<socklen_t>(size) < sizeof(sockaddr_in)) return -EINVAL;
  const auto four = read_value<sockaddr_in>(thread, at);
  out = {ntohl(four.sin_addr.s_addr), ntohs(four.sin_port)};
  if (four.sin_family == AF_INET || four.sin_family == AF_UNSPEC) return socket.v6 && is_stream() ? -EINVAL : 0;
  if (four.sin_family != AF_INET6 || !socket.v6) return -EAFNOSUPPORT;
  const in6_addr six = read_value<sockaddr_in6>(thread, at).sin6_addr;
  out.ip = ntohl(six.s6_addr32[3]);
  if (IN6_IS_ADDR_UNSPECIFIED(&six) || IN6_IS_ADDR_LOOPBACK(&six)) return 0;
  if (IN6_IS_ADDR_V4MAPPED(&six)) return socket.options.v6_only ? -ENETUNREACH : 0;
  std::array<char, INET6_ADDRSTRLEN> text{};
  call.warn("uses the IPv6 address " + std::string{inet_ntop(AF_INET6, &six, text.data(), text.size())} +
            ", but only :: and ::1 are simulated; use a node's {name} or {address}");
  return -EADDRNOTAVAIL;
}

std::string SocketCall::address_bytes(sim::sockets::Endpoint endpoint) const {
  if (bell.netlink) return bytes_of(sockaddr_nl{AF_NETLINK, 0, endpoint.port, 0});
  if (!socket.v6) return bytes_of(sockaddr_in{AF_INET, htons(endpoint.port), {htonl(endpoint.ip)}, {}});
  sockaddr_in6 six{AF_INET6, htons(endpoint.port), 0, {}, 0};
  six.sin6_addr.s6_addr32[2] = endpoint.ip > sim::sockets::kLoopback6 ? htonl(0xFFFF) : 0;
  six.sin6_addr.s6_addr32[3] = htonl(endpoint.ip);
  return bytes_of(six);
}

bool SocketCall::may_wait(int flags) const {
  return (flags & MSG_DONTWAIT) == 0 && (fcntl(file_of(call).file.get(), F_GETFL) & O_NONBLOCK) == 0;
}

Outcome SocketCall::wait(For what, int flags, int late) const {
  // Event loops read until nothing is left, which must take no time. A loop that only looks again and again must.
  constexpr int kFreeLooks = 8;
  constexpr core::Duration kSameLoop = core::Duration::ms(5);
  const core::Instant now = call.machine.clock.now();
  const bool waits = may_wait(flags);
  if (now - std::exchange(bell.last_look, now) > kSameLoop) bell.looks_in_vain = 0;
  if (!waits && ++bell.looks_in_vain <= kFreeLooks) return Answer{-late};

  const auto done = static_cast<long>(call.thread.transferred);
  Wait waiting{.what = FileWait{what == For::input ? short{POLLIN} : short{POLLOUT}},
               .answer = done > 0 ? done : -late,
               .when_ready = Resume::handle_again,
               .keeps_file = true};
  if (!waits) return end_in_vain(call, std::move(waiting));
  const auto limit = value_in<timeval>(option(SOL_SOCKET, what == For::input ? SO_RCVTIMEO : SO_SNDTIMEO));
  return with_socket_timeout(call, std::move(waiting), limit);
}

void SocketCall::on_progress() const {
  bell.looks_in_vain = 0;
  call.program().idle.reset();
}

}  // namespace tools::program
