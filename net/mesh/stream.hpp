// A TCP connection, encrypted or not.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "net/secure/tls_session.hpp"

namespace net {

namespace asio = boost::asio;

// Why two sides did not agree, for people; empty: the connection broke.
std::string handshake_problem(boost::system::error_code error);

class Stream : public std::enable_shared_from_this<Stream> {
 public:
  using OnDone = std::function<void(boost::system::error_code)>;
  using OnBytes = std::function<void(boost::system::error_code, std::size_t)>;

  explicit Stream(asio::ip::tcp::socket socket) : socket_{std::move(socket)} {}
  explicit Stream(const asio::any_io_executor& io) : socket_{io} {}

  [[nodiscard]] asio::ip::tcp::socket& socket() { return socket_; }

  // The connection fails when the other machine has confirmed nothing for five seconds. TCP by itself tries for a
  // quarter of an hour, with pauses that double: after a partition, the next try may be minutes away.
  void fail_when_silent();
  // Encrypts the connection from now on. `then` gets an error if the other side has no key.
  void begin_tls(Tls& tls, TlsSession::Side side, OnDone then);
  // One read and one write may be in progress at the same time. REQUIRES: the bytes stay where they are until then.
  void read_some(asio::mutable_buffer bytes, OnBytes then);
  // Takes the bytes, and leaves the string empty. True: the socket has them all, as usual; that needs no turn of the
  // event loop. Otherwise write_rest() must follow, which also tells of errors; it may follow in any case.
  bool write(std::string& bytes);
  void write_rest(OnDone then);
  void close();
  // See TlsSession.
  [[nodiscard]] bool is_revoked() const { return tls_ && tls_->is_revoked(); }
  [[nodiscard]] bool has_other_key() const { return tls_ && tls_->has_other_key(); }

 private:
  void shake_hands(OnDone then);
  void receive_records(auto then);

  asio::ip::tcp::socket socket_;
  std::optional<TlsSession> tls_;
  std::vector<char> received_;  // encrypted
  std::string sending_;         // as for the socket
  std::size_t sent_ = 0;        // of that
};

}  // namespace net
