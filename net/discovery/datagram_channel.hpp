// Datagrams to everybody who listens: a multicast group, or broadcasts. Several processes on one machine can share the
// port; each gets all datagrams.
#pragma once

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "net/port/lifetime_token.hpp"

namespace net {

namespace asio = boost::asio;

class DatagramChannel {
 public:
  // Gets each datagram with its sender, whose port may be 0.
  using Handler = std::function<void(std::string_view bytes, const asio::ip::udp::endpoint& from)>;

  // `host`: the address of the network interface to use; `to`: a multicast group, or a broadcast address. Throws
  // boost::system::system_error if the port of `to` cannot be opened.
  DatagramChannel(asio::io_context& io, const asio::ip::address_v4& host, const asio::ip::udp::endpoint& to,
                  Handler heard);
  DatagramChannel(const DatagramChannel&) = delete;
  DatagramChannel& operator=(const DatagramChannel&) = delete;

  // The datagram may get lost. Errors are ignored: the network may be down for a while.
  void send(std::string_view bytes);

 private:
  void read();

  asio::ip::udp::socket socket_;
  asio::ip::udp::endpoint to_, from_;
  Handler handler_;
  std::array<char, 64 << 10> bytes_{};
  LifetimeToken lifetime_;
};

// The broadcast address to use from this address. Broadcasts on the loopback interface stay on the machine.
asio::ip::address_v4 broadcast_of(const asio::ip::address_v4& host);

}  // namespace net
