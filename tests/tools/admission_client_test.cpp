// A node asks a member to admit it.
#include <catch2/catch.hpp>

#include "net/member/admission_client.hpp"
#include "tests/net/peers.hpp"
#include "tests/support/until.hpp"
#include "tests/tools/line_server.hpp"

namespace {

// What a node logs when the member that it asks answers this.
std::vector<std::string> logged(const std::string& answer) {
  boost::asio::io_context io;
  tests::LineServer server(io, answer);
  net::Membership membership(tests::bootstrap_config({2}));
  net::Peer member = tests::peer(2);
  member.address.tcp_port = server.port();
  membership.update_address(member);
  std::vector<std::string> texts;
  tools::ThrottledLog log([&](const std::string& text) { texts.push_back(text); });
  const net::Peer self = tests::peer(1);
  tools::AdmissionClient client(io, "demo", self, log, nullptr);
  client.address_changed();
  client.ask(membership);
  tests::until(io, [&] { return server.caller_left(); });
  CHECK_FALSE(client.agreed());
  return texts;
}

}  // namespace

TEST_CASE("admission: a refusal is logged, and what another program answers does no harm", "[live]") {
  const std::vector<std::string> refusal = logged(R"({"type":"ERROR","reason":"the group is full"})");
  REQUIRE(refusal.size() == 1);
  CHECK(refusal[0].ends_with(" does not admit this node: the group is full"));
  CHECK(logged(R"({"type":["ADMITTING"],"reason":{"code":7}})").size() == 1);
  CHECK(logged("[]").empty());
}
