// One request to another node's client API: sends a line on a connection of its own and waits for the answer.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>

#include "net/client/line_link.hpp"

namespace net {

namespace asio = boost::asio;

class LineCall : public std::enable_shared_from_this<LineCall> {
 public:
  // The answer without its line end, or why there is none.
  struct Answer {
    std::string line, error;
    bool denied = false;  // the node has refused the key, or this client
  };

  // Calls `then` exactly once, unless the io_context stops first; connection, handshake and answer have two seconds
  // each. `credentials`: shows that it has the group's key; null: asks as a client. REQUIRES: the credentials outlive
  // the call.
  static void begin(asio::io_context& io, const asio::ip::tcp::endpoint& to, std::string line,
                    std::function<void(const Answer&)> then, Credentials* credentials = nullptr);

  LineCall(asio::io_context& io, std::string line, std::function<void(const Answer&)> then, Credentials* credentials);

 private:
  void wait(asio::steady_timer::duration longest);
  void end(const Answer& answer);

  asio::steady_timer timeout_;  // its handler keeps the call alive
  std::function<void(const Answer&)> then_;
  LineLink link_;
};

}  // namespace net
