// Accepts connections at a port. After an error it waits a little: without a free descriptor, the next attempt would
// fail at once, too.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>

#include "net/port/lifetime_token.hpp"

namespace net {

namespace asio = boost::asio;

class Listener {
 public:
  using Handler = std::function<void(asio::ip::tcp::socket)>;

  // `acceptor` listens already. `handler` gets each connection.
  Listener(asio::ip::tcp::acceptor acceptor, Handler handler);
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  [[nodiscard]] asio::any_io_executor executor() { return acceptor_.get_executor(); }
  [[nodiscard]] asio::ip::tcp::endpoint at() const { return acceptor_.local_endpoint(); }
  void close();
  // Accepts no more connections here. The port stays open.
  asio::ip::tcp::acceptor release();

 private:
  void accept();

  asio::ip::tcp::acceptor acceptor_;
  Handler handler_;
  asio::steady_timer retry_;
  LifetimeToken lifetime_;
};

}  // namespace net
