// What a member offers to clients: the dispatch system and traffic lamps at its port, beacons and the original
// registry, which tell clients where the group is, and displays of the original traffic lights.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <optional>

#include "net/city/gateway_host.hpp"
#include "net/city/lamps.hpp"
#include "net/city/original_lights.hpp"
#include "net/city/registry.hpp"
#include "net/discovery/datagram_channel.hpp"
#include "net/member/node_runtime.hpp"

namespace tools {

class ClientServices final : public net::LineHandler, private net::LightsTransport {
 public:
  // Starts beacons and the registry. If the registry's port is taken, that is only logged. REQUIRES: all outlive this.
  ClientServices(boost::asio::io_context& io, NodeRuntime& runtime, const net::Membership& membership,
                 const NodeOptions& options, net::Lamps& lamps, Log log);
  ClientServices(const ClientServices&) = delete;
  ClientServices& operator=(const ClientServices&) = delete;

  // Starts the protocol of the original traffic lights, if the options say so. REQUIRES: the runtime has begun.
  void begin();
  // Tries the dispatch system first, then lamps.
  bool on_line(std::string_view line, const std::shared_ptr<net::ClientConnection>& connection) override;
  void on_record(const core::Record& record) { gateway_.on_record(record); }
  // Disconnects the clients of the dispatch system; they look for another server.
  void close();

 private:
  // Datagrams to nodes of the original traffic lights.
  void broadcast(std::string_view datagram) override { lights_channel_->send(datagram); }
  void send(const boost::asio::ip::udp::endpoint& to, std::string_view datagram) override {
    runtime_.sockets.send_datagram(to, datagram);
  }

  void open_registry(const boost::asio::ip::address& host);
  void open_beacons(const boost::asio::ip::address_v4& host);
  void send_beacon();
  void run_lights();
  [[nodiscard]] net::OriginalLights::Group lights_group() const;
  [[nodiscard]] std::optional<net::Server> server_of(core::Member member) const;
  [[nodiscard]] net::Json address_of(core::Member member) const;

  boost::asio::io_context& io_;
  NodeRuntime& runtime_;
  const net::Membership& membership_;
  const NodeOptions& options_;
  net::Lamps& lamps_;
  Log log_;
  net::GatewayHost gateway_;
  std::optional<net::DatagramChannel> beacons_, lights_channel_;
  std::optional<net::Registry> registry_;
  std::optional<net::OriginalLights> original_lights_;
  boost::asio::steady_timer beacon_timer_, lights_timer_;
  bool closed_ = false;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
