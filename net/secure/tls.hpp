// TLS 1.3 with the group's key in place of certificates (RFC 8446, 2.2: an external pre-shared key). Each side learns
// that the other one has a key of the group; nobody else can read or change what they say, nor read it later with the
// key.
// The library is GnuTLS. An event takes seven small records, and OpenSSL 3.0 is slow with these: with it, a key made
// the median latency 25 % longer, not 15 % (`bellwether bench --filter live/key/one`).
#pragma once

#include <memory>

#include "net/secure/group_keys.hpp"

struct gnutls_psk_client_credentials_st;
struct gnutls_psk_server_credentials_st;
struct gnutls_priority_st;
struct gnutls_session_int;

namespace net {

constexpr char kTlsHandshake = '\x16';  // the first byte that a TLS client sends (RFC 8446, 5.1)

// What all connections of a process have in common.
class Tls {
 public:
  enum class Side { client, server };  // who connects, who accepts
  template <class T>
  using Owned = std::unique_ptr<T, void (*)(T*)>;
  using Session = Owned<gnutls_session_int>;

  // REQUIRES: the keys outlive this. They may change: connections are made with those of the moment.
  // Throws std::runtime_error if the system's GnuTLS does not allow what is needed.
  explicit Tls(const GroupKeys& keys);

  // A session without a transport. REQUIRES: this outlives it.
  [[nodiscard]] Session begin(Side side) const;
  [[nodiscard]] const GroupKeys& keys() const { return keys_; }

 private:
  const GroupKeys& keys_;
  Owned<gnutls_priority_st> algorithms_;
  Owned<gnutls_psk_client_credentials_st> client_;
  Owned<gnutls_psk_server_credentials_st> server_;
};

}  // namespace net
