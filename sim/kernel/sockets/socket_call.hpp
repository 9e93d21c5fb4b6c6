// One system call on a simulated socket, and the forms of its arguments.
#pragma once

#include <cstring>
#include <functional>
#include <string>

#include "sim/kernel/sockets/bells.hpp"

namespace tools::program {

// Room in the program for an address or an option; `size_at` holds its size.
struct Buffer {
  Address at = 0, size_at = 0;

  // As much as fits. `whole`: the size becomes that of all.
  void fill(pid_t thread, const std::string& bytes, bool whole = true) const;
};

struct SocketCall {
  const Call& call;
  sim::sockets::Stack& stack;
  Bell& bell;
  sim::sockets::Socket& socket = bell.socket;
  pid_t thread = call.thread.id;

  [[nodiscard]] bool is_stream() const { return socket.protocol == sim::sockets::Protocol::tcp; }
  [[nodiscard]] std::string_view option(int level, int name) const;  // as it was set; empty: it was not

  // Returns 0 or -errno.
  long read_address(Address at, std::size_t size, sim::sockets::Endpoint& out) const;
  [[nodiscard]] std::string address_bytes(sim::sockets::Endpoint endpoint) const;

  [[nodiscard]] bool may_wait(int flags = 0) const;
  // The call is handled again when the socket can be read or written; it fails with `late` at its timeout.
  enum class For : bool { input, output };
  [[nodiscard]] Outcome wait(For what, int flags, int late) const;
  void on_progress() const;
};

// socket_transfer.cpp: read, write and their relatives.
Outcome transfer(const SocketCall& on);

// socket_options.cpp
Outcome set_option(const SocketCall& on);
Outcome get_option(const SocketCall& on);

// interfaces.cpp: each computer has lo and eth0.
constexpr std::uint16_t kNetlinkPort = 1;
void answer_netlink(const SocketCall& on, std::string_view request);
Answer ask_interface(const Call& call, sim::sockets::Ip own);  // ioctl() with SIOCGIF*

}  // namespace tools::program
