#include "sim/kernel/system/socket_table.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <iomanip>
#include <sstream>

#include "sim/kernel/state/machine.hpp"

namespace tools::program {
namespace {

std::uint8_t state_of(const sim::sockets::Socket& socket) {
  using State = sim::sockets::Connection::State;
  if (socket.listens()) return TCP_LISTEN;
  if (!socket.connection) return socket.peer.port != 0 ? TCP_ESTABLISHED : TCP_CLOSE;
  if (socket.is_in(State::connecting)) return TCP_SYN_SENT;
  if (socket.is_in(State::accepting)) return TCP_SYN_RECV;
  if (!socket.is_in(State::open)) return socket.is_in(State::time_wait) ? TCP_TIME_WAIT : TCP_CLOSE;
  if (socket.released || socket.shut_write) return TCP_FIN_WAIT2;
  return socket.readiness().peer_hung_up ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
}

ListedSocket::Words words_of(sim::sockets::Ip ip, bool v6) {
  if (!v6) return {htonl(ip)};
  return {0, 0, ip > sim::sockets::kLoopback6 ? htonl(0xFFFF) : 0, htonl(ip)};
}

}  // namespace

ListedSocket as_listed(const sim::sockets::Socket& socket) {
  const auto& connection = socket.connection;
  return {words_of(socket.local.ip, socket.v6),
          words_of(socket.peer.ip, socket.v6),
          socket.local.port,
          socket.peer.port,
          state_of(socket),
          static_cast<std::uint32_t>(connection ? connection->input().size()
                                                : socket.acceptable.size() + socket.datagram_memory),
          static_cast<std::uint32_t>(connection ? connection->unacknowledged() : 0),
          socket.inode};
}

std::vector<ListedSocket> list_sockets(const sim::sockets::Stack& stack, sim::sockets::Protocol protocol, bool v6) {
  std::vector<ListedSocket> all;
  for (const auto& [id, socket] : stack.sockets()) {
    const bool in_use =
        protocol == sim::sockets::Protocol::tcp ? state_of(socket) != TCP_CLOSE : socket.local.port != 0;
    if (socket.protocol == protocol && socket.v6 == v6 && in_use) all.push_back(as_listed(socket));
  }
  return all;
}

std::string socket_table(const sim::sockets::Stack& stack, sim::sockets::Protocol protocol, bool v6) {
  std::ostringstream text;
  text << "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
  const auto write_end = [&](const ListedSocket::Words& address, std::uint16_t port) {
    for (std::size_t i = 0; i < (v6 ? address.size() : 1); ++i) text << std::setw(8) << address[i];
    text << ':' << std::setw(4) << port << ' ';
  };
  for (int row = 0; const ListedSocket& one : list_sockets(stack, protocol, v6)) {
    text << std::setfill(' ') << std::setw(4) << row++ << ": " << std::hex << std::uppercase << std::setfill('0');
    write_end(one.local, one.local_port);
    write_end(one.peer, one.peer_port);
    text << std::setw(2) << int{one.state} << ' ' << std::setw(8) << one.unsent << ':' << std::setw(8) << one.unread
         << " 00:00000000 00000000  " << std::dec << kUserId << "        0 " << one.inode << " 1 0000000000000000 0\n";
  }
  return text.str();
}

}  // namespace tools::program
