// What a node knows of its peers.
#include "core/step/peer_table.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::Instant;
using core::Kind;
using core::Member;

TEST_CASE("a quorum is seen only over links that work both ways") {
  tests::Part part{5, 0};
  core::PeerTable peers = tests::peers_at(part, {1, 2});
  const core::Voters all{core::MemberSet::all(5)};
  CHECK(peers.sees_quorum(all, 3));
  const core::Message deaf = tests::heartbeat(2, part.members({1}));
  peers.on_message(part.context(), deaf);
  peers.on_heartbeat(part.context(), 2, std::get<core::Heartbeat>(deaf.body));
  CHECK(peers.links().hears(2));
  CHECK_FALSE(peers.sees_quorum(all, 3));
}

TEST_CASE("only links to voters count for a quorum") {
  tests::Part part{5, 0};
  core::PeerTable peers = tests::peers_at(part, {1, 2});
  CHECK(peers.sees_quorum(core::Voters{part.members({0, 1, 3})}, 2));
  CHECK_FALSE(peers.sees_quorum(core::Voters{part.members({0, 3, 4})}, 2));
  CHECK_FALSE(peers.sees_quorum(core::Voters{part.members({1, 2, 3, 4})}, 3));
  for (int twice = 0; twice < 2; ++twice) peers.on_link_down(part.context(), 1);
  CHECK(peers.links().broken_links() == 3);
}

TEST_CASE("a peer with other settings is ignored until its settings are equal") {
  tests::Part part{3, 0};
  core::PeerTable peers{part.config, 0};
  peers.start(part.context());
  core::Message message = tests::heartbeat(1, part.members({0}));
  std::get<core::Heartbeat>(message.body).config = part.config.digest + 1;
  CHECK_FALSE(peers.on_message(part.next(), message));
  CHECK(tests::sent<core::SettingsTold>(part.out).size() == 1);
  CHECK_FALSE(peers.on_message(part.next(), {1, core::Claim{9}}));
  CHECK(peers.on_message(part.next(), {1, core::SettingsTold{}}));
  CHECK_FALSE(peers.on_message(part.next(), {1, core::Election{}}));
  std::get<core::Heartbeat>(message.body).config = part.config.digest;
  CHECK(peers.on_message(part.next(), message));
  CHECK(peers.on_message(part.next(), {1, core::Claim{9}}));
}

TEST_CASE("a peer with the synonym of the digest is ignored for as long as it tells other settings") {
  tests::Part part{3, 0};
  part.config.synonym = part.config.digest + 1;
  core::PeerTable peers{part.config, 0};
  peers.start(part.context());
  core::Message message = tests::heartbeat(1, part.members({0}));
  std::get<core::Heartbeat>(message.body).config = *part.config.synonym;
  CHECK(peers.on_message(part.next(), message));
  core::Config other = part.config;
  other.timing.retransmit = Duration::ms(7);
  peers.on_settings(part.next(), 1, {core::settings_of(other)});
  CHECK_FALSE(peers.on_message(part.next(), message));
  CHECK(tests::sent<core::SettingsTold>(part.out).size() == 1);
  peers.on_link_down(part.next(), 1);
  CHECK(peers.on_message(part.next(), message));
}

TEST_CASE("a difference of settings is logged once") {
  tests::Part part{3, 0};
  core::PeerTable peers{part.config, 0};
  core::Config other = part.config;
  other.timing.retransmit = Duration::ms(7);
  for (const std::size_t logged : {1U, 0U}) {
    peers.on_settings(part.next(), 1, {core::settings_of(other)});
    CHECK(tests::count(part.out, Kind::refused) == logged);
  }
}

TEST_CASE("a heartbeat that a later one has overtaken does not count, but for a peer that was away") {
  tests::Part part{3, 0};
  core::PeerTable peers = tests::peers_at(part, {1, 2});
  const core::MemberSet hears = part.members({0});
  CHECK(peers.on_message(part.next(), tests::heartbeat(1, hears, 2, part.now + Duration::ms(100))));
  CHECK_FALSE(peers.on_message(part.next(), tests::heartbeat(1, hears, 2, part.now + Duration::ms(50))));
  CHECK(peers.on_message(part.next(), {1, core::Election{}, part.now}));  // only heartbeats grow old
  peers.on_link_down(part.next(), 1);
  CHECK(tests::count(part.out, Kind::suspect) == 1);
  CHECK(peers.on_message(part.next(), tests::heartbeat(1, hears, 2, Instant{5})));  // its clock began anew
  CHECK(peers.view(1).message_sent == Instant{5});
  CHECK(tests::count(part.out, Kind::trust) == 1);
}

TEST_CASE("who else could lead") {
  tests::Part part{3, 0};
  core::PeerTable peers = tests::peers_at(part, {1});
  CHECK(peers.another_can_lead(core::MemberSet::all(3), true));
  CHECK_FALSE(peers.another_can_lead(part.members({0, 2}), true));  // n2 has no vote
  peers.on_recover(1);
  CHECK_FALSE(peers.another_can_lead(core::MemberSet::all(3), true));
}
