// Finds servers: from their beacons (UDP 9999), or from configured addresses.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "net/client/host_names.hpp"
#include "net/discovery/datagram_channel.hpp"

namespace net {

class Finder {
 public:
  using Endpoint = asio::ip::tcp::endpoint;

  // `known`: configured servers. `token`: that they ask for; empty: none. `group`: only its servers count; empty: those
  // of the first group that is heard.
  explicit Finder(const std::vector<HostPort>& known, std::string token = "", std::string group = "")
      : known_{known}, token_{std::move(token)}, group_{std::move(group)} {}

  // Listens for beacons on this port, at the interface with the address `host`. A server is forgotten after seven
  // seconds without a beacon. Throws boost::system::system_error if the port cannot be opened.
  void listen(asio::io_context& io, const asio::ip::address_v4& host, std::uint16_t port);

  // The server to ask next: the leader, once for each beacon that names it; else all known servers in turn.
  std::optional<Endpoint> next_server();
  [[nodiscard]] std::size_t servers() const;
  [[nodiscard]] const std::string& token() const { return token_; }
  [[nodiscard]] const std::string& group() const { return group_; }
  // Why a server has last refused a client: see LineLink::denial().
  void on_denial(const std::string& denial) { denial_ = denial.empty() ? denial_ : denial; }
  [[nodiscard]] const std::string& denial() const { return denial_; }

 private:
  struct Server {
    Endpoint at;
    core::Instant last_heard;
  };
  void on_beacon(std::string_view beacon);

  HostNames known_;
  std::string token_, group_, denial_;
  std::string first_group_;                // that a beacon has named
  std::map<std::string, Server> servers_;  // by id
  std::optional<Endpoint> leader_;
  std::size_t turn_ = 0;
  std::optional<DatagramChannel> beacons_;
};

}  // namespace net
