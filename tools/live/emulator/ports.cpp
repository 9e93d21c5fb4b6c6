#include "tools/live/emulator/ports.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <boost/asio/ip/address_v4.hpp>
#include <cerrno>
#include <random>
#include <system_error>

namespace tools {
namespace {

// Below the range from which the system takes ports for outgoing connections.
constexpr int kFirst = 10'000, kLast = 32'000, kTries = 10'000;

// Returns a socket that is bound to this loopback port, or -1 if the port is taken. SO_REUSEADDR lets a node, which
// sets it too, listen there nevertheless.
int bind_port(int type, int port) {
  const int held = socket(AF_INET, type | SOCK_CLOEXEC, 0);
  if (held < 0) throw std::system_error(errno, std::generic_category(), "no socket for a live run");
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (bind(held, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
    close(held);
    return -1;
  }
  const int yes = 1;
  setsockopt(held, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  return held;
}

// A port can be bound even where loopback is down, but there is no route to it. Nothing is sent.
void check_loopback() {
  const int probe = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const boost::asio::ip::tcp::endpoint any{boost::asio::ip::address_v4::loopback(), kFirst};
  const int error = probe >= 0 && connect(probe, any.data(), static_cast<socklen_t>(any.size())) != 0 ? errno : 0;
  close(probe);
  if (error != 0)
    throw std::system_error(error, std::generic_category(), "no network, not even 127.0.0.1; try `ip link set lo up`");
}

}  // namespace

Ports::Ports(std::size_t count) {
  check_loopback();
  std::random_device any;
  for (int tries = 0; tries < kTries && held_.size() < count; ++tries) {
    const int port = kFirst + static_cast<int>(any() % (kLast - kFirst));
    const int stream = bind_port(SOCK_STREAM, port);
    if (stream < 0) continue;
    const int datagrams = bind_port(SOCK_DGRAM, port);
    if (datagrams < 0) {
      close(stream);
      continue;
    }
    close(datagrams);  // it would get the datagrams instead of the node
    held_.push_back(stream);
    addresses_.emplace_back(boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port));
  }
  if (held_.size() < count)
    throw std::system_error(EADDRINUSE, std::generic_category(), "no free ports for a live run");
}

Ports::~Ports() {
  for (const int held : held_) close(held);
}

}  // namespace tools
