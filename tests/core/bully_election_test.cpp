// Who may lead, and the Bully round.
#include "core/elect/bully_election.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Duration;
using core::Member;

namespace {

// n2 of five.
struct Election {
  tests::Part part{5, 1};
  core::PeerTable peers = tests::peers_at(part, {0, 2, 3});
  core::ReplicatedLog log = tests::log_of(part, {});
  core::Participation participation{false, 0};
  core::BullyElection election{part.config};
  core::Rng rng{1};

  [[nodiscard]] core::Electorate group() const { return {part.config, part.self, log, peers, participation}; }
  std::size_t ask() {
    if (!election.begin_round(part.next(), rng, group())) return 0;
    election.ask(part.context());
    return tests::sent<core::Election>(part.out).size();
  }
};

}  // namespace

TEST_CASE("a round asks the higher voters that are there") {
  Election e;
  e.peers.on_link_down(e.part.context(), 4);
  CHECK(e.ask() == 2);  // n3 and n4
  e.peers.on_recover(2);
  CHECK(e.ask() == 1);
  e.peers.on_link_down(e.part.context(), 3);
  CHECK(e.ask() == 0);  // nobody bullies it any more
}

TEST_CASE("a peer that has answered and did not lead is not waited for again") {
  Election e;
  e.peers.on_link_down(e.part.context(), 4);
  REQUIRE(e.ask() == 2);
  CHECK(e.election.is_worth_waiting(e.group()));
  e.election.on_answer(e.part.context(), 3);
  CHECK(e.part.timers.due(core::Timer::round) == e.part.now + e.part.config.timing.election_timeout);
  CHECK_FALSE(e.election.finish_round(e.part.config));
  CHECK(e.ask() == 1);
  CHECK(e.election.finish_round(e.part.config));  // no answer: it may claim
  e.election.on_leader_found(4);
  CHECK(e.ask() == 2);
}

TEST_CASE("an answer is worth nothing once its sender sees no quorum") {
  Election e;
  REQUIRE(e.ask() > 0);
  e.election.on_answer(e.part.context(), 3);
  CHECK(e.election.is_worth_waiting(e.group()));
  const core::Heartbeat alone{.hears = e.part.members({1}), .sees_quorum = false, .last = {}};
  e.peers.on_heartbeat(e.part.context(), 3, alone);
  CHECK_FALSE(e.election.is_worth_waiting(e.group()));
}

TEST_CASE("a node begins a round if it sees a quorum and knows its leader to be gone, or a quorum has none") {
  Election e;
  CHECK(e.election.may_begin(e.group()));
  e.peers = tests::peers_at(e.part, {0, 2, 3}, 4);  // these trust n5
  CHECK_FALSE(e.election.may_begin(e.group()));
  e.election.on_leader_lost();
  CHECK_FALSE(e.election.may_begin(e.group()));
  e.election.on_leader_gone(4);
  CHECK(e.election.may_begin(e.group()));
  e.election.on_leader_found(4);
  e.election.on_leader_gone(4);
  CHECK_FALSE(e.election.may_begin(e.group()));  // it was wrong before
  e.election.on_leader_found(3);
  e.election.on_leader_gone(3);
  CHECK(e.election.may_begin(e.group()));
  e.peers = tests::peers_at(e.part, {0});
  CHECK_FALSE(e.election.may_begin(e.group()));
}

TEST_CASE("a node yields to a higher claimant while that is there and means to lead") {
  Election e;
  const core::Instant until = e.part.now + Duration::s(16);
  const auto next_round = [&] {
    e.election.schedule(e.part.context(), e.part.now);
    return std::exchange(e.part.timers, {}).due(core::Timer::candidacy);
  };
  e.election.yield_to(3, until);
  CHECK_FALSE(e.election.stop_yielding_in_vain(e.group()));
  CHECK(next_round() == until);
  SECTION("it is gone") {
    e.peers.on_link_down(e.part.context(), 3);
  }
  SECTION("it leaves the lead to others") {
    e.peers.on_recover(3);
  }
  CHECK(e.election.stop_yielding_in_vain(e.group()));
  CHECK(next_round() == e.part.now);
  CHECK_FALSE(e.election.stop_yielding_in_vain(e.group()));  // once
}

TEST_CASE("a node that is about to stop leads only if nobody else can; without vote or memory it never does") {
  Election e;
  CHECK(e.group().may_lead());
  e.participation.retire();
  CHECK_FALSE(e.group().may_lead());
  for (const Member peer : std::vector<Member>{0, 2, 3}) e.peers.on_link_down(e.part.context(), peer);
  CHECK(e.group().may_lead());
  e.participation.recover(1);
  CHECK_FALSE(e.group().may_lead());
}

TEST_CASE("rank counts only among nodes that are fit to lead") {
  Election e;
  const auto report = [&](Member peer, bool reserved) {
    e.peers.on_heartbeat(e.part.context(), peer,
                         {.hears = e.part.members({1}), .sees_quorum = true, .reserved = reserved, .last = {}});
  };
  report(3, true), report(4, true);
  CHECK(e.ask() == 1);  // n3: it would rather lead than n4 and n5
  const core::Electorate self_too{e.part.config, e.part.self, e.log, e.peers, e.participation, true};
  CHECK(self_too.is_bullied_by(3));
  CHECK_FALSE(self_too.may_lead());  // n1 and n3 would
  report(0, true), report(2, true);
  CHECK(self_too.may_lead());
}
