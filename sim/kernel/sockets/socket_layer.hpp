// The system calls of sockets, answered by a computer's Stack. The kernel never makes a network socket.
#pragma once

#include "sim/kernel/sockets/socket_call.hpp"
#include "sim/kernel/sockets/unix_names.hpp"

namespace tools::program {

class SocketLayer {
 public:
  // `directory`: a private one. REQUIRES: stack and view outlive this.
  SocketLayer(sim::sockets::Stack& stack, FileView& view, const std::filesystem::path& directory)
      : stack_{stack}, bells_{stack, directory}, unix_{view} {}

  [[nodiscard]] sim::sockets::Stack& stack() { return stack_; }
  [[nodiscard]] Bells& bells() { return bells_; }
  [[nodiscard]] UnixNames& unix_names() { return unix_; }

 private:
  sim::sockets::Stack& stack_;
  Bells bells_;
  UnixNames unix_;
};

using SocketHandler = Outcome(const SocketCall& on);
using UnixStep = std::optional<Outcome> (UnixNames::*)(const Call& call);

// Passes the call to the handler for its kind of socket. Each may be null.
std::optional<Outcome> by_socket(const Call& call, SocketHandler* network, UnixStep local);
template <SocketHandler* Network, UnixStep Local = nullptr>
std::optional<Outcome> on_socket(const Call& call) {
  return by_socket(call, Network, Local);
}
template <UnixStep Local>
std::optional<Outcome> on_unix(const Call& call) {
  return by_socket(call, nullptr, Local);
}

CallStep open_socket, ask_interfaces;
SocketHandler bind_socket, listen_at, connect_to, accept_from, shut_down, own_address, peer_address;

}  // namespace tools::program
