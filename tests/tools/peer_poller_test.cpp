// The status of the other members, and of one that does not answer.
#include <catch2/catch.hpp>

#include "net/port/clock.hpp"
#include "net/status/peer_poller.hpp"
#include "tests/net/peers.hpp"
#include "tests/support/until.hpp"
#include "tests/tools/line_server.hpp"

namespace {

using net::Json;
using tests::LineServer;

// Members 1, 2 and 3 of a group; the last two listen at these ports.
net::Membership membership_of(std::uint16_t second, std::uint16_t third) {
  net::Membership membership(tests::bootstrap_config({1, 2, 3}));
  for (const auto& [id, port] : {std::pair{1u, std::uint16_t{1}}, {2u, second}, {3u, third}}) {
    net::Peer one = tests::peer(id);
    one.address.tcp_port = port;
    membership.update_address(one);
  }
  return membership;
}

std::string status_of(unsigned id, Json status) {
  status.update({{"type", "STATUS"}, {"node", net::to_json(tests::peer(id))}});
  return status.dump();
}

TEST_CASE("peer poller: no other node and no other group answers for a member", "[live]") {
  boost::asio::io_context io;
  LineServer newcomer(io, status_of(9, {{"group_id", "aa"}}));
  LineServer restored(io, status_of(3, {{"group_id", "bb"}}));
  std::size_t changes = 0;
  tools::PeerPoller poller(io, [&] { ++changes; });
  poller.poll(membership_of(newcomer.port(), restored.port()), "aa", 0);
  tests::until(io, [&] { return changes == 2; });
  CHECK(poller.about(1, net::machine_time())["trouble"] == "another node has its address");
  CHECK(poller.about(2, net::machine_time())["trouble"] == "a node of another group has its address");
  CHECK(poller.answer_of(2, net::machine_time()) == nullptr);
}

TEST_CASE("peer poller: a member's status is summarised, with the round-trip time", "[live]") {
  boost::asio::io_context io;
  LineServer answering(io, status_of(2, {{"role", "leader"}, {"epoch", 7}, {"peers", {1, 2, 3}}}));
  LineServer other_program(io, "hello?");
  std::size_t changes = 0;
  tools::PeerPoller poller(io, [&] { ++changes; });
  CHECK(poller.about(1, net::machine_time()).is_null());
  poller.poll(membership_of(answering.port(), other_program.port()), "", 0);
  tests::until(io, [&] { return changes == 2; });

  const Json about = poller.about(1, net::machine_time() + core::Duration::s(5));
  CHECK(about["said"] == Json{{"role", "leader"}, {"epoch", 7}});
  CHECK(about["trouble"].is_null());
  CHECK(about["took_us"].get<std::int64_t>() > 0);
  CHECK(about["since_ms"].get<std::int64_t>() >= 5'000);
  CHECK(poller.about(2, net::machine_time())["said"].is_null());
  CHECK(poller.about(2, net::machine_time())["trouble"] == "what answers there is no node");
  CHECK(poller.about(0, net::machine_time()).is_null());  // a node does not ask itself
}

TEST_CASE("peer poller: a member that does not answer is reported, with the time since when, and delays no other",
          "[live]") {
  boost::asio::io_context io;
  auto answering = std::make_unique<LineServer>(io, status_of(2, {{"epoch", 7}}));
  LineServer silent(io, "");
  std::size_t changes = 0;
  tools::PeerPoller poller(io, [&] { ++changes; });
  const net::Membership membership = membership_of(answering->port(), silent.port());
  for (std::size_t round = 1; round <= 3; ++round) {
    poller.poll(membership, "", 0);
    tests::until(io, [&] { return changes == round; });
  }
  CHECK(answering->calls == 3);
  CHECK(silent.calls == 1);  // its answer is still pending

  poller.poll(membership, "", 0);  // an answer that is overdue outdates the last one
  CHECK(poller.answer_of(1, net::machine_time() + core::Duration::s(2)) == nullptr);
  CHECK(poller.about(1, net::machine_time() + core::Duration::s(2))["said"].is_null());
  tests::until(io, [&] { return changes == 4; });
  CHECK(poller.answer_of(1, net::machine_time() + core::Duration::s(2)) != nullptr);

  answering.reset();
  const core::Instant lost = net::machine_time();
  poller.poll(membership, "", 0);
  tests::until(io, [&] { return poller.about(1, net::machine_time())["said"].is_null(); });
  const Json first = poller.about(1, lost + core::Duration::s(60));
  CHECK(first["trouble"] == "Connection refused");
  CHECK(first["took_us"].is_null());
  poller.poll(membership, "", 0);
  tests::until(io, [&] { return changes == 6; });
  CHECK(poller.about(1, lost + core::Duration::s(60))["since_ms"] == first["since_ms"]);  // not since the last request
}

}  // namespace
