// A connection to a node that carries lines, for use with poll(2).
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <optional>
#include <string>
#include <string_view>
#include "net/member/node_options.hpp"
#include "net/secure/credentials.hpp"
#include "net/secure/tls_session.hpp"

namespace tools {

class LineSocket {
 public:
  // It shows the key or the token that the options name. Throws BadInput.
  explicit LineSocket(const ContactOptions& contact);
  ~LineSocket() { close(); }
  LineSocket(const LineSocket&) = delete;
  LineSocket& operator=(const LineSocket&) = delete;

  // Tries for up to two seconds.
  bool connect(const boost::asio::ip::tcp::endpoint& to);
  void close();
  [[nodiscard]] bool open() const { return descriptor_ >= 0; }
  [[nodiscard]] int descriptor() const { return descriptor_; }

  void send(std::string_view line);  // write() does it
  [[nodiscard]] bool wants_to_write() const { return !out_.empty(); }
  // Both transfer as much as is possible without waiting. False: the connection is closed.
  bool write();
  bool read();
  // The next received line, without its end.
  std::optional<std::string> next_line();
  // The node has refused the key or the token: why, for people; empty: it has not.
  [[nodiscard]] const std::string& denial() const { return denial_; }

 private:
  bool shake_hands();
  bool decrypt(std::string_view bytes);

  const std::unique_ptr<net::Credentials> credentials_;  // null: not encrypted
  const std::string token_;
  std::optional<net::TlsSession> tls_;
  bool shaking_hands_ = false;
  std::string denial_;
  int descriptor_ = -1;
  std::string out_, in_;
  std::size_t at_ = 0;  // the start of the next line in in_
};

}  // namespace tools
