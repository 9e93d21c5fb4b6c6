// A connection to a node or server that carries lines of text in both directions. All clients are built on it.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "net/port/lifetime_token.hpp"

namespace net {

namespace asio = boost::asio;

struct Credentials;

class LineLink {
 public:
  struct Options {
    std::string token{};                 // is shown first on each connection; empty: none
    Credentials* credentials = nullptr;  // shows the group's key, and encrypts; null: neither. Outlives the link
    std::size_t max_line = 64 << 10;
    bool time_limit = false;  // to connect and to shake hands may take two seconds each
  };
  // These functions may connect or close.
  struct Handlers {
    std::function<void()> on_open;
    std::function<void(std::string line)> on_line;         // without line end
    std::function<void(const std::string& why)> on_close;  // or could not be opened; it is closed then
  };

  LineLink(asio::io_context& io, Options options, Handlers handlers)
      : io_{io}, options_{std::move(options)}, handlers_{std::move(handlers)}, timer_{io} {}
  ~LineLink();
  LineLink(const LineLink&) = delete;
  LineLink& operator=(const LineLink&) = delete;

  // Closes the current connection first; no more callbacks come from it.
  void connect(const asio::ip::tcp::endpoint& to);
  void close();
  void set_token(std::string token) { options_.token = std::move(token); }
  // Lines are sent in order. REQUIRES: the connection is open.
  void send(std::string_view line) { queue(line), flush(); }
  // The same for many lines with one system call.
  void queue(std::string_view line) { unsent_.append(line) += '\n'; }
  void flush();

  // Why the other side has refused this client on the last connection, as a clause that follows its address; empty: it
  // has not.
  [[nodiscard]] const std::string& denial() const { return denial_; }
  [[nodiscard]] std::size_t begun_line_bytes() const { return received_.size(); }
  // For poll(2): the socket, or -1; and whether bytes wait for room in it.
  [[nodiscard]] int descriptor() const;
  [[nodiscard]] bool writing() const { return writing_; }

 private:
  struct Connection;

  void limit_time();
  void begin_tls();
  void on_open();
  void read();
  void on_bytes(std::string_view bytes);
  void end(const std::string& why);
  auto guard(auto then);

  asio::io_context& io_;
  Options options_;
  Handlers handlers_;
  asio::steady_timer timer_;
  std::shared_ptr<Connection> connection_;  // null: closed. Callbacks of earlier ones are ignored
  std::string received_, unsent_;           // received_: the beginning of a line
  bool writing_ = false;
  std::string denial_;
  LifetimeToken lifetime_;
};

}  // namespace net
