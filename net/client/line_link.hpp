// A connection to a server that carries lines of text in both directions.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/streambuf.hpp>
#include <deque>
#include <functional>
#include <memory>
#include <string>

#include "net/port/lifetime_token.hpp"

namespace net {

namespace asio = boost::asio;

class LineLink {
 public:
  // These functions may connect or close.
  struct Handlers {
    std::function<void()> on_open;
    std::function<void(const std::string& line)> on_line;  // without line end
    std::function<void(const std::string& why)> on_close;  // or could not be opened; it is closed then
  };

  // `token`: is shown first on each connection; empty: none.
  LineLink(asio::io_context& io, std::string token, Handlers handlers)
      : io_{io}, token_{std::move(token)}, handlers_{std::move(handlers)}, socket_{io}, received_{kMaxLine} {}
  LineLink(const LineLink&) = delete;
  LineLink& operator=(const LineLink&) = delete;

  // Closes the current connection first; no more callbacks come from it.
  void connect(const asio::ip::tcp::endpoint& to);
  void close();
  // Lines are sent in order. REQUIRES: the connection is open.
  void send(std::string line);

 private:
  static constexpr std::size_t kMaxLine = 64 << 10;  // longest line

  void read();
  void write();
  void end(const std::string& why);
  auto guard(auto then);

  asio::io_context& io_;
  std::string token_;
  Handlers handlers_;
  asio::ip::tcp::socket socket_;
  asio::streambuf received_;
  std::deque<std::string> lines_;  // to be written; the first one is being written
  std::uint64_t connection_ = 0;   // counts connections; callbacks of earlier ones are ignored
  LifetimeToken lifetime_;
};

}  // namespace net
