// The other side of a TLS session is OpenSSL: another implementation, and the one that older nodes have.
#include <openssl/ssl.h>

#include <catch2/catch.hpp>

#include "net/secure/credentials.hpp"
#include "net/secure/tls_session.hpp"

namespace {

using Side = net::TlsSession::Side;

const net::GroupKeys kKeys({std::string(32, 'k')}, "demo");

// Uses `key`, whatever the other side asks for.
class Peer {
 public:
  Peer(Side side, net::GroupKey key) : key_{std::move(key)} {
    SSL_set_app_data(ssl(), &key_);
    SSL_set_bio(ssl(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_ciphersuites(ssl(), "TLS_AES_128_GCM_SHA256");
    SSL_set_psk_server_callback(
        ssl(), [](SSL* ssl, const char*, unsigned char* secret, unsigned) { return copy_secret(ssl, secret); });
    SSL_set_psk_client_callback(ssl(), [](SSL* ssl, const char*, char* id, unsigned, unsigned char* secret, unsigned) {
      std::strcpy(id, key_of(ssl).id.c_str());
      return copy_secret(ssl, secret);
    });
    side == Side::client ? SSL_set_connect_state(ssl()) : SSL_set_accept_state(ssl());
  }

  [[nodiscard]] SSL* ssl() const { return ssl_.get(); }

  // True: the session takes the handshake for done.
  bool shake_hands(net::TlsSession& session) {
    bool done = false;
    for (int turn = 0; turn < 4; ++turn) {
      give(session);
      done = done || session.shake_hands();
      take(session);
      SSL_do_handshake(ssl());
    }
    return done;
  }
  // What the session makes of the text.
  std::string say(net::TlsSession& session, std::string_view text) {
    SSL_write(ssl(), text.data(), static_cast<int>(text.size()));
    give(session);
    std::array<char, 100> plain{};
    return {plain.data(), session.decrypt(plain)};
  }
  // What this peer makes of the text.
  std::string hear(net::TlsSession& session, std::string_view text) {
    session.encrypt(text);
    take(session);
    std::array<char, 100> plain{};
    std::size_t size = 0;
    SSL_read_ex(ssl(), plain.data(), plain.size(), &size);
    return {plain.data(), size};
  }

 private:
  static const net::GroupKey& key_of(SSL* ssl) { return *static_cast<net::GroupKey*>(SSL_get_app_data(ssl)); }
  static unsigned copy_secret(SSL* ssl, unsigned char* to) {
    return static_cast<unsigned>(std::ranges::copy(key_of(ssl).tls, to).out - to);
  }
  void give(net::TlsSession& session) {
    std::string more(BIO_ctrl_pending(SSL_get_wbio(ssl())), '\0');
    BIO_read(SSL_get_wbio(ssl()), more.data(), static_cast<int>(more.size()));
    session.input = given_ = std::string(session.input) + more;
  }
  void take(net::TlsSession& session) {
    BIO_write(SSL_get_rbio(ssl()), session.output.data(), static_cast<int>(session.output.size()));
    session.output.clear();
  }

  net::GroupKey key_;
  std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context_{SSL_CTX_new(TLS_method()), SSL_CTX_free};
  std::unique_ptr<SSL, void (*)(SSL*)> ssl_{SSL_new(context_.get()), SSL_free};
  std::string given_;
};

Side opposite(Side side) {
  return side == Side::client ? Side::server : Side::client;
}

}  // namespace

TEST_CASE("a TLS session works with another implementation, and has keys of its own") {
  const net::Tls tls(kKeys);
  const Side side = GENERATE(Side::client, Side::server);
  net::TlsSession session(tls, side);
  Peer peer(opposite(side), kKeys.used());
  REQUIRE(peer.shake_hands(session));
  CHECK(SSL_version(peer.ssl()) == TLS1_3_VERSION);
  EVP_PKEY* share = nullptr;
  CHECK(SSL_get_peer_tmp_key(peer.ssl(), &share) == 1);  // Diffie-Hellman
  EVP_PKEY_free(share);

  // A long connection changes its keys on the way.
  for (const int update : {SSL_KEY_UPDATE_REQUESTED, SSL_KEY_UPDATE_NOT_REQUESTED, SSL_KEY_UPDATE_REQUESTED}) {
    REQUIRE(SSL_key_update(peer.ssl(), update) == 1);
    CHECK(peer.say(session, "there") == "there");
    CHECK(peer.hear(session, "back") == "back");
  }
  REQUIRE_FALSE(session.failed());
  SSL_shutdown(peer.ssl());
  CHECK(peer.say(session, "").empty());
  CHECK(session.failed());
}

TEST_CASE("a TLS session fails with a peer that knows only the name of the key, or only an older TLS") {
  const net::Tls tls(kKeys);
  const Side side = GENERATE(Side::client, Side::server);
  const bool old = GENERATE(false, true);
  net::GroupKey key = kKeys.used();
  if (!old) key.tls[0] ^= 1;
  net::TlsSession session(tls, side);
  Peer peer(opposite(side), key);
  if (old) SSL_set_max_proto_version(peer.ssl(), TLS1_2_VERSION);
  CHECK_FALSE(peer.shake_hands(session));
  CHECK(session.failed());
}

TEST_CASE("a TLS client without any key is refused") {
  const net::Tls tls(kKeys);
  net::TlsSession session(tls, Side::server);
  Peer peer(Side::client, {});
  SSL_set_psk_client_callback(peer.ssl(), nullptr);
  CHECK_FALSE(peer.shake_hands(session));
  CHECK(session.failed());
}
