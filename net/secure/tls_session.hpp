// One side of a TLS connection, without a socket: bytes in, bytes out. asio::ssl::stream takes a turn of the event loop
// and a system call for each record of 16 kB; with this, a whole batch is encrypted and then written at once.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "net/secure/tls.hpp"

namespace net {

class TlsSession {
 public:
  using Side = Tls::Side;
  // REQUIRES: `tls` outlives the session.
  TlsSession(const Tls& tls, Side side);
  TlsSession(const TlsSession&) = delete;
  TlsSession& operator=(const TlsSession&) = delete;

  std::string_view input;  // from the peer, not consumed yet: the caller sets it when it is empty
  std::string output;      // for the peer: the caller sends and removes it

  // Goes on as far as the input allows. True: both sides have shown that they have a key.
  bool shake_hands();
  // Returns how many bytes it has put there. REQUIRES for both: the handshake is done.
  std::size_t decrypt(std::span<char> plain);
  void encrypt(std::string_view plain);
  // decrypt() can do nothing before there is more input.
  [[nodiscard]] bool needs_input() const;
  // The peer has no key, has ended the session, or its bytes were changed. Nothing more can be done.
  [[nodiscard]] bool failed() const { return failed_; }
  // The key of the handshake was deleted since; or it is at least not the one that this process uses now.
  [[nodiscard]] bool is_revoked() const { return !key_id_.empty() && keys_.find(key_id_) == nullptr; }
  [[nodiscard]] bool has_other_key() const { return !key_id_.empty() && keys_.used().id != key_id_; }

 private:
  void on_error(std::ptrdiff_t error);

  Tls::Session session_;
  const GroupKeys& keys_;
  std::string key_id_;               // empty: not known yet
  std::size_t handshake_bytes_ = 0;  // taken from the input
  bool failed_ = false;
};

}  // namespace net
