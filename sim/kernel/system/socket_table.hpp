// The sockets of a computer, as ss and netstat list them.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "sim/kernel/tcp_ip/stack.hpp"

namespace tools::program {

struct ListedSocket {
  using Words = std::array<std::uint32_t, 4>;  // an address as it travels; IPv4 has the first

  Words local, peer;
  std::uint16_t local_port, peer_port;
  std::uint8_t state;  // TCP_LISTEN and so on
  std::uint32_t unread, unsent, inode;
};

ListedSocket as_listed(const sim::sockets::Socket& socket);
std::vector<ListedSocket> list_sockets(const sim::sockets::Stack& stack, sim::sockets::Protocol protocol, bool v6);
// /proc/net/tcp and its relatives.
std::string socket_table(const sim::sockets::Stack& stack, sim::sockets::Protocol protocol, bool v6);

}  // namespace tools::program
