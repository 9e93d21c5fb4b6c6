// Connects one client to a server: it finds a server to ask, is assigned one, registers there and stays until the
// connection breaks or an acknowledgement takes too long. Then it starts again.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "core/base/time.hpp"
#include "net/city/client/finder.hpp"
#include "net/city/client/role.hpp"
#include "net/client/line_link.hpp"
#include "net/port/lifetime_token.hpp"

namespace net {

class Client {
 public:
  struct Options {
    core::Duration heartbeat = core::Duration::s(15);
    core::Duration patience =
        core::Duration::s(5);  // waits so long for an acknowledgement before it looks for another server
    core::Duration retry =
        core::Duration::ms(500);  // first pause before the next attempt; grows up to eight times that
  };
  // Gets what happens, as an object with "event".
  using EventHandler = std::function<void(const Role& role, Json event)>;

  // REQUIRES: io, finder and role outlive the client.
  Client(asio::io_context& io, const Options& options, Finder& finder, Role& role, EventHandler on_event);
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  void start() { find_server(); }
  void on_key(const std::string& line);
  // It is registered at a server.
  [[nodiscard]] bool is_registered() const { return stage_ == Stage::registered; }
  // Everything that it has sent is acknowledged.
  [[nodiscard]] bool settled() const { return role_.waits_since() == core::Instant::never(); }

 private:
  enum class Stage : std::uint8_t { asking, registering, registered };

  void find_server();
  void connect(const asio::ip::tcp::endpoint& to, Stage stage);
  void on_line(const std::string& line);
  void on_assignment(const Json& payload);
  void reconnect(const std::string& why);
  void send(const Request& request);
  void on_timer();
  void report();

  Options options_;
  Finder& finder_;
  Role& role_;
  EventHandler on_event_;
  Stage stage_ = Stage::asking;
  asio::ip::tcp::endpoint server_;
  LineLink link_;
  asio::steady_timer retry_, timer_;
  core::Instant next_heartbeat_{}, connecting_since_{};
  int failures_ = 0;  // failed attempts in a row
  LifetimeToken lifetime_;
};

}  // namespace net
