#include "net/secure/tls_session.hpp"

#include <catch2/catch.hpp>

#include "net/secure/credentials.hpp"

TEST_CASE("a TLS session takes its bytes in parts of any size, and notices a changed one") {
  net::Credentials group(net::GroupKeys({std::string(32, 'k')}, "demo"), {});
  net::TlsSession client(group.tls, net::TlsSession::Side::client), server(group.tls, net::TlsSession::Side::server);
  const auto shake_hands = [](net::TlsSession& from, net::TlsSession& to) {
    const std::string bytes = std::exchange(from.output, {});
    to.input = bytes;
    return to.shake_hands();
  };
  REQUIRE_FALSE((shake_hands(server, client) || shake_hands(client, server)));
  REQUIRE((shake_hands(server, client) && shake_hands(client, server)));

  std::string sent, received;
  for (int i = 0; i < 10'000; ++i) sent += std::to_string(i);
  client.encrypt(sent);
  CHECK(client.output.find("0123456789") == std::string::npos);
  const bool changed = GENERATE(false, true);
  if (changed) client.output[100] ^= 1;
  const std::size_t part = GENERATE(1U, 5'000U, 100'000U);
  for (std::size_t at = 0; at < client.output.size(); at += part) {
    server.input = std::string_view(client.output).substr(at, part);
    for (std::array<char, 999> plain{}; !server.needs_input() && !server.failed();)
      received.append(plain.data(), server.decrypt(plain));
  }
  CHECK(server.failed() == changed);
  CHECK(received == (changed ? "" : sent));
}

TEST_CASE("a TLS session does not collect an endless greeting") {
  const net::GroupKeys keys({std::string(32, 'k')}, "demo");
  const net::Tls tls(keys);
  net::TlsSession server(tls, net::TlsSession::Side::server);
  // Records of 4096 bytes. The first one begins a ClientHello of 16 MB.
  const std::string record = std::string("\x16\3\3\x10\0\1\xff\xff\xff", 9) + std::string(4092, 'a');
  for (int count = 1; count <= 4; ++count) {
    REQUIRE_FALSE(server.failed());
    server.input = record;
    REQUIRE_FALSE(server.shake_hands());
  }
  CHECK(server.failed());
}
