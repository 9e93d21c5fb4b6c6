// A net::LineLink for commands that have no event loop.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "net/client/line_link.hpp"
#include "net/member/node_options.hpp"
#include "net/secure/credentials.hpp"

namespace tools {

class LineSocket {
 public:
  // It shows the key or the token that the options name. Throws BadInput.
  explicit LineSocket(const ContactOptions& contact);
  LineSocket(std::string group, KeyOptions key, std::shared_ptr<net::Credentials> credentials);
  // A closed socket with the same key, which may have come from a pipe that cannot be read twice.
  [[nodiscard]] LineSocket another() const { return {group_, key_, credentials_}; }

  // Tries for up to two seconds, and as long for the handshake; `patience` limits both together.
  bool connect(const boost::asio::ip::tcp::endpoint& to, core::Duration patience = core::Duration::s(4));
  void close();
  // Lines that came before it closed by itself are still there.
  [[nodiscard]] bool open() const { return state_ == State::open; }

  void send(std::string_view line) { link_.queue(line); }  // wait() does it
  // Sends and receives; returns when something has happened, when `other` (a file descriptor, or -1) can be read, or
  // after `timeout_ms`.
  struct Ready {
    bool socket = false, other = false;
  };
  Ready wait(int timeout_ms, int other = -1);
  // Sends a request to the group of the options, and waits for the next line. An object; empty: none came in time.
  net::Json ask(net::Json request, core::Duration patience = core::Duration::s(2));
  // The next received line, without its end.
  std::optional<std::string> next_line();
  [[nodiscard]] const std::string& denial() const { return link_.denial(); }

 private:
  enum class State : std::uint8_t { closed, connecting, open };

  void reread_secrets();
  void on_line(std::string line);
  bool run_ready_handlers();

  const std::string group_;
  const KeyOptions key_;
  const std::shared_ptr<net::Credentials> credentials_;  // null: not encrypted
  boost::asio::io_context io_;
  net::LineLink link_;
  State state_ = State::closed;
  std::deque<std::string> lines_;
  std::size_t bytes_ = 0;  // that they take
};

}  // namespace tools
