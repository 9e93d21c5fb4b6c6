// Heartbeats travel as UDP datagrams: in a TCP connection they would wait behind other messages, and their sender would
// look dead. Where the group has a key, they are sealed with it.
#pragma once

#include <array>
#include <boost/asio/ip/udp.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "net/mesh/incoming_connection.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/secure/datagram_seal.hpp"

namespace net {

namespace asio = boost::asio;

// Gets datagrams that are not messages of members. Returns false if it does not know them either.
using DatagramHandler = std::function<bool(std::string_view bytes, const asio::ip::udp::endpoint& from)>;

class Datagrams {
 public:
  // Binds addresses[self]; throws boost::system::system_error if that fails. REQUIRES: one address for each member.
  Datagrams(asio::io_context& io, Receivers receivers, core::Member self,
            std::vector<asio::ip::udp::endpoint> addresses, Form form);
  ~Datagrams() { close(); }
  Datagrams(const Datagrams&) = delete;
  Datagrams& operator=(const Datagrams&) = delete;

  // Port 0: the address is not known yet, and nothing is sent.
  void set_address(core::Member peer, const asio::ip::udp::endpoint& address) { addresses_[peer] = address; }
  // Sends an encoded message. It may get lost without notice.
  void send(core::Member to, std::string_view written);
  // Sends any bytes to any address, from the same port.
  void send_to(const asio::ip::udp::endpoint& to, std::string_view bytes);
  [[nodiscard]] asio::ip::udp::endpoint at() const { return socket_.local_endpoint(); }
  [[nodiscard]] std::uint64_t received_from(core::Member peer) const { return received_[peer]; }
  void set_fallback(DatagramHandler fallback) { fallback_ = std::move(fallback); }
  void close();

 private:
  void read();
  void on_datagram(std::string_view bytes);
  // Why it is no message; empty: it is one, and was handed over.
  std::string on_message(std::string_view bytes);

  const Receivers receivers_;
  Form form_;
  std::optional<DatagramSeal> seal_;
  DatagramHandler fallback_;
  std::vector<asio::ip::udp::endpoint> addresses_;
  std::vector<std::uint64_t> received_ = std::vector<std::uint64_t>(addresses_.size());  // messages, by member
  asio::ip::udp::socket socket_;
  asio::ip::udp::endpoint from_;
  std::array<char, 64 << 10> bytes_{};
  std::string datagram_;
  LifetimeToken lifetime_;
};

}  // namespace net
