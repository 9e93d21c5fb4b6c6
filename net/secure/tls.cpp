#include "net/secure/tls.hpp"

#include <gnutls/gnutls.h>

#include <cstring>

namespace net {
namespace {

// ECDHE-PSK, and not PSK: the keys of a session do not follow from the group's key alone. P-256 is for systems
// whose policy lacks X25519, as with FIPS.
constexpr const char* kAlgorithms =
    "NONE:+VERS-TLS1.3:+AES-128-GCM:+AEAD:+ECDHE-PSK:+GROUP-X25519:+GROUP-SECP256R1:+SIGN-ALL";

void require(int result) {
  if (result < 0) throw std::runtime_error(std::string("GnuTLS cannot set up TLS 1.3: ") + gnutls_strerror(result));
}

template <class T>
Tls::Owned<T> made(auto make, void (*release)(T*)) {
  T* thing = nullptr;
  require(make(&thing));
  return {thing, release};
}

const GroupKeys& keys_of(gnutls_session_t session) {
  return *static_cast<const GroupKeys*>(gnutls_session_get_ptr(session));
}

// GnuTLS frees the copy.
bool copy(std::string_view bytes, gnutls_datum_t* to) {
  *to = {static_cast<unsigned char*>(gnutls_malloc(bytes.size())), static_cast<unsigned>(bytes.size())};
  if (to->data != nullptr) std::memcpy(to->data, bytes.data(), bytes.size());
  return to->data != nullptr;
}

int use_key(gnutls_session_t session, gnutls_datum_t* identity, gnutls_datum_t* secret) {
  const GroupKey& key = keys_of(session).used();
  return copy(key.id, identity) && copy(key.tls, secret) ? 0 : -1;
}

int find_key(gnutls_session_t session, const gnutls_datum_t* identity, gnutls_datum_t* secret) {
  const GroupKey* const key = keys_of(session).find({reinterpret_cast<const char*>(identity->data), identity->size});
  return key != nullptr && copy(key->tls, secret) ? 0 : -1;
}

}  // namespace

Tls::Tls(const GroupKeys& keys)
    : keys_{keys},
      algorithms_{
          made([](auto* to) { return gnutls_priority_init(to, kAlgorithms, nullptr); }, gnutls_priority_deinit)},
      client_{made(gnutls_psk_allocate_client_credentials, gnutls_psk_free_client_credentials)},
      server_{made(gnutls_psk_allocate_server_credentials, gnutls_psk_free_server_credentials)} {
  gnutls_psk_set_client_credentials_function2(client_.get(), use_key);
  gnutls_psk_set_server_credentials_function2(server_.get(), find_key);
}

// It gets no credentials for certificates: a server that offers one in place of the key is refused.
Tls::Session Tls::begin(Side side) const {
  const bool client = side == Side::client;
  const unsigned flags =
      (client ? GNUTLS_CLIENT | GNUTLS_KEY_SHARE_TOP : GNUTLS_SERVER) | GNUTLS_NONBLOCK | GNUTLS_NO_TICKETS;
  Session session = made([&](auto* to) { return gnutls_init(to, flags); }, gnutls_deinit);
  gnutls_session_set_ptr(session.get(), const_cast<GroupKeys*>(&keys_));  // they are only read
  gnutls_handshake_set_timeout(session.get(), 0);                         // who has the socket has a timer
  require(gnutls_priority_set(session.get(), algorithms_.get()));
  require(client ? gnutls_credentials_set(session.get(), GNUTLS_CRD_PSK, client_.get())
                 : gnutls_credentials_set(session.get(), GNUTLS_CRD_PSK, server_.get()));
  return session;
}

}  // namespace net
