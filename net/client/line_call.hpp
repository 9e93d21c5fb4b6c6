// One request to another node's client API: sends a line on a connection of its own and waits for the answer.
#pragma once

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "net/wire/limits.hpp"

namespace net {

namespace asio = boost::asio;

class Stream;
struct Credentials;

class LineCall : public std::enable_shared_from_this<LineCall> {
 public:
  // The answer without its line end, or why there is none.
  struct Answer {
    std::string line, error;
  };

  // Calls `then` exactly once, unless the io_context stops first; connection, handshake and answer have two seconds
  // each. `credentials`: shows that it has the group's key; null: asks as a client. REQUIRES: the credentials outlive
  // the call.
  static void begin(asio::io_context& io, const asio::ip::tcp::endpoint& to, std::string line,
                    std::function<void(const Answer&)> then, Credentials* credentials = nullptr);

  LineCall(asio::io_context& io, std::string line, std::function<void(const Answer&)> then, Credentials* credentials);

 private:
  void connect(const asio::ip::tcp::endpoint& to);
  void renew_timeout();
  void begin_tls();
  void write();
  void read();
  void end(const Answer& answer);

  static constexpr std::size_t kMaxBytes = kMaxClientLine;
  const std::shared_ptr<Stream> stream_;
  asio::steady_timer timeout_;
  std::string line_;
  std::function<void(const Answer&)> then_;
  Credentials* credentials_;
  std::array<char, 16 << 10> bytes_{};
  std::string received_;
};

}  // namespace net
