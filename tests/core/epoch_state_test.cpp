// Whom a node follows, and when it trusts that leader.
#include "core/elect/epoch_state.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::LeaderNews;
using core::Member;

namespace {

// n1 of four; it follows n4 in epoch 3 and has seen its heartbeat 10.
struct Follower {
  tests::Part part{4, 0};
  core::PeerTable peers = tests::peers_at(part, {1, 2});
  core::EpochState epochs{3, core::kNobody};

  Follower() {
    epochs.follow(part.context(), 3, 3, 10);
    epochs.trust();
  }
  LeaderNews report(Member leader, core::Epoch epoch, std::uint64_t heartbeat_count, bool direct = false) {
    return epochs.on_report(part.context(), peers.links(), {leader, epoch, heartbeat_count, direct}, false);
  }
};

}  // namespace

TEST_CASE("trust lasts as long as the leader's heartbeat counter grows, whoever reports it") {
  Follower f;
  const core::Instant end = f.epochs.trust_ends(f.part.context(), f.peers.links());
  f.part.now = f.part.now + Duration::ms(300);
  CHECK(f.report(3, 3, 10) == LeaderNews::none);  // an old counter proves nothing
  CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) == end);
  CHECK(f.report(3, 3, 11) == LeaderNews::none);
  CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) == end + Duration::ms(300));
  f.part.now = f.part.now + Duration::ms(100);
  f.report(core::kNobody, 3, 12);  // that peer does not trust the leader any more
  CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) == end + Duration::ms(300));
}

TEST_CASE("a node that knows no counter of its leader takes only the leader's own as a sign of life") {
  const bool direct = GENERATE(false, true);
  Follower f;
  f.epochs.follow(f.part.context(), 3, 3, 0);
  f.epochs.trust();
  const core::Instant end = f.epochs.trust_ends(f.part.context(), f.peers.links());
  f.part.now = f.part.now + Duration::ms(300);
  f.report(3, 3, 11, direct);
  CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) == end + Duration::ms(direct ? 300 : 0));
  f.part.now = f.part.now + Duration::ms(10);
  f.report(3, 3, 12);
  CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) == end + Duration::ms(310));
}

TEST_CASE("short gaps between the heartbeats of a new leader do not make a node more patient") {
  const Duration gap = Duration::ms(GENERATE(0, 250, 500));
  Follower f;
  f.part.config.timing = {};  // the defaults, with the phi detector
  f.peers = tests::peers_at(f.part, {1, 2});
  f.epochs.follow(f.part.context(), 3, 3, 10);
  f.epochs.trust();
  const Duration interval = f.part.config.timing.heartbeat_interval;
  f.part.now = f.part.now + Duration::ms(10);
  for (std::uint64_t count = 11; count < 20; ++count, f.part.now = f.part.now + gap) {
    f.report(3, 3, count);
    CHECK(f.epochs.trust_ends(f.part.context(), f.peers.links()) <=
          f.part.now + f.peers.links().regular_bound() + interval);
  }
}

TEST_CASE("what a node has heard of its leader is hearsay if no heartbeat follows, until one does") {
  Follower f;
  const Duration few = f.part.config.timing.heartbeat_interval * 3;
  CHECK_FALSE(f.epochs.trusts_hearsay(f.part.context()));  // one may be on its way
  f.part.now = f.part.now + few;
  CHECK(f.epochs.trusts_hearsay(f.part.context()));
  f.epochs.suppress_until(f.part.now + few);  // this node was asleep itself
  CHECK_FALSE(f.epochs.trusts_hearsay(f.part.context()));
  f.part.now = f.part.now + few;
  CHECK(f.epochs.trusts_hearsay(f.part.context()));
  f.report(3, 3, 11);
  f.part.now = f.part.now + few;
  CHECK_FALSE(f.epochs.trusts_hearsay(f.part.context()));
}

TEST_CASE("after a suspicion only new heartbeats win trust back") {
  Follower f;
  f.epochs.suspect();
  f.epochs.distrust();
  CHECK(f.report(3, 3, 11) == LeaderNews::none);  // it may have been on its way since before
  CHECK(f.report(3, 3, 12) == LeaderNews::trust_again);
  f.epochs.suspect();
  CHECK(f.report(3, 3, 13, true) == LeaderNews::trust_again);  // the leader itself says so
}

TEST_CASE("a leader is followed if its epoch is new, not closed and not below the promise") {
  Follower f;
  CHECK(f.report(2, 2, 99) == LeaderNews::none);
  CHECK(f.report(2, 4, 1) == LeaderNews::new_leader);
  CHECK(f.report(0, 4, 1) == LeaderNews::none);  // this node itself does not lead it
  f.epochs.close(4);
  CHECK(f.report(2, 4, 1) == LeaderNews::none);
  f.epochs.promise(f.part.context(), 6, 1);
  CHECK(f.report(2, 5, 1) == LeaderNews::none);
  CHECK(f.report(1, 6, 1) == LeaderNews::new_leader);
}

TEST_CASE("a second leader in one epoch is followed only in groups without a quorum") {
  Follower f;
  CHECK(f.report(2, 3, 20) == LeaderNews::none);
  f.part.config.quorum = core::Quorum::none;
  CHECK(f.report(2, 3, 20) == LeaderNews::none);  // n4 outranks it
  f.epochs.follow(f.part.context(), 1, 3, 1);
  CHECK(f.report(2, 3, 20) == LeaderNews::new_leader);
}

TEST_CASE("the way to a leader that cannot be reached is the peer that knew its newest heartbeat first") {
  Follower f;
  CHECK(f.epochs.next_hop(0, f.peers.links()) == 3);  // nobody knows a better way
  f.epochs.on_relay(1, 3, 5);
  f.epochs.on_relay(2, 3, 5);
  CHECK(f.epochs.next_hop(0, f.peers.links()) == 1);
  f.epochs.on_relay(2, 3, 6);
  f.epochs.on_relay(1, 2, 9);  // of another epoch
  CHECK(f.epochs.next_hop(0, f.peers.links()) == 2);
  f.peers = tests::peers_at(f.part, {1, 2, 3});
  CHECK(f.epochs.next_hop(0, f.peers.links()) == 3);
  f.epochs.distrust();
  CHECK(f.epochs.next_hop(0, f.peers.links()) == core::kNobody);
}
