// A claim to lead: promises of a quorum, and the best log among them.
#include "core/elect/epoch_claim.hpp"

#include <catch2/catch.hpp>

#include "tests/core/part.hpp"

using core::Claim;
using core::EpochClaim;
using core::Fetch;
using core::Member;
using core::Point;
using core::Promise;
using core::Refusal;
using Result = core::EpochClaim::Result;

namespace {

// n5 of five claims epoch 9 with a log that ends at (2, 3).
struct Claimant {
  tests::Part part{5, 4};
  core::PeerTable peers = tests::peers_at(part, {0, 1, 2, 3});
  core::ReplicatedLog log = tests::log_of(part, {1, 1, 2});
  EpochClaim claim{part.context(), 9, 2, log};

  Result promise(Member from, Point last, core::CrashVector crashes = {}) {
    return claim.on_promise(part.next(), from, Promise{9, last, std::move(crashes)}, log);
  }
  Result refuse(Member from, Refusal why) { return claim.on_refuse(part.next(), from, {9, why, 9}, log, peers); }
};

}  // namespace

TEST_CASE("promises of a quorum whose logs are no better make a leader") {
  Claimant c;
  CHECK(tests::sent<Claim>(c.part.out).size() == 4);
  CHECK(c.claim.advance(c.part.next(), c.log) == Result::open);
  CHECK(c.promise(0, {2, 3}) == Result::open);
  CHECK(c.promise(0, {2, 3}) == Result::open);   // the same promise again
  CHECK(c.promise(1, {1, 900}) == Result::won);  // long, but old
}

TEST_CASE("a better log is fetched first") {
  Claimant c;
  c.promise(0, {3, 2});
  CHECK(c.promise(1, {2, 8}) == Result::open);
  CHECK(c.claim.source() == 0);
  const std::vector<Fetch> fetches = tests::sent<Fetch>(c.part.out);
  REQUIRE(fetches.size() == 1);
  CHECK(fetches[0].have == Point{1, 2});
  const core::Entries entries{9, {1, 1}, {{2, 3, tests::event_at(3, 2)}}};
  REQUIRE(c.claim.connects(c.part.next(), entries, c.log));
  c.log.accept(c.part.context(), entries.entries);
  CHECK(c.claim.on_entries(c.part.next(), {3, 2}, c.log) == Result::won);
}

TEST_CASE("a fetch is given up only when its source has promised a higher epoch") {
  Claimant c;
  c.promise(0, {3, 2});
  c.promise(1, {2, 8});
  const core::PeerTable peers = tests::peers_at(c.part, {0, 1});
  const auto refuse = [&](core::Member from, core::Refusal why) {
    return c.claim.on_refuse(c.part.next(), from, {9, why, 10}, c.log, peers);
  };
  CHECK(refuse(1, core::Refusal::promised) == Result::open);
  CHECK(refuse(0, core::Refusal::trusts_leader) == Result::open);
  CHECK(refuse(0, core::Refusal::promised) == Result::lost);
}

TEST_CASE("entries that do not connect are asked for from another place") {
  Claimant c;
  c.promise(0, {3, 9}), c.promise(1, {2, 3});
  CHECK_FALSE(c.claim.connects(c.part.next(), {9, {3, 5}, {{6, 3, tests::event_at(3, 6)}}}, c.log));
  CHECK(tests::sent<Fetch>(c.part.out).size() == 1);
  CHECK_FALSE(c.claim.connects(c.part.next(), {9, {1, 2}, {{5, 3, tests::event_at(3, 5)}}}, c.log));  // torn
  CHECK(c.part.out.list().empty());
}

TEST_CASE("a promise does not count if its giver has no vote or has lost its memory since") {
  Claimant c;
  c.log.learn_crashes(c.part.context(), {{0, 3}});
  CHECK(c.promise(0, {}) == Result::open);
  CHECK(c.promise(1, {}) == Result::open);
  SECTION("until it promises again") {
    CHECK(c.promise(0, {}, {{0, 3}}) == Result::won);
  }
  SECTION("others have to do") {
    CHECK(c.promise(2, {}) == Result::won);
  }
}

TEST_CASE("a claim is lost when no quorum can promise any more") {
  Claimant c;
  CHECK(c.refuse(0, Refusal::promised) == Result::open);
  CHECK(c.refuse(1, Refusal::promised) == Result::open);
  SECTION("by refusals") {
    CHECK(c.refuse(2, Refusal::outranks) == Result::lost);
  }
  SECTION("but a voter that only trusted its leader may change its mind") {
    CHECK(c.refuse(2, Refusal::trusts_leader) == Result::open);
    c.claim.on_leader_lost_by(c.part.next(), 2);
    CHECK(tests::sent<Claim>(c.part.out).size() == 1);
    c.claim.on_leader_lost_by(c.part.next(), 2);  // once
    CHECK(c.part.out.list().empty());
    CHECK(c.refuse(2, Refusal::trusts_leader) == Result::lost);
  }
}

TEST_CASE("a claim waits twice as long for each epoch that was claimed in vain") {
  Claimant c;
  const core::Duration first = c.part.config.timing.answer_timeout;
  for (const auto& [epoch, factor] : std::vector<std::pair<core::Epoch, int>>{{3, 1}, {4, 2}, {7, 16}, {99, 16}}) {
    const EpochClaim claim{c.part.next(), epoch, 2, c.log};
    CHECK(c.part.timers.due(core::Timer::claim) == c.part.now + first * factor);
  }
}

TEST_CASE("silent voters are asked again") {
  Claimant c;
  c.promise(0, {}), c.refuse(1, Refusal::promised);
  core::LogSync sync;
  CHECK(c.claim.on_timer(c.part.next(), c.log, sync) == Result::open);
  CHECK(tests::sent<Claim>(c.part.out).size() == 2);  // n3 and n4
}

TEST_CASE("a claim is hopeless when the voters that could make up for a refusal are gone") {
  Claimant c;
  const core::PeerTable fewer = tests::peers_at(c.part, {0, 1});
  CHECK_FALSE(c.claim.is_hopeless(c.part.next(), c.log, fewer));
  CHECK(c.refuse(0, Refusal::outranks) == Result::open);
  CHECK_FALSE(c.claim.is_hopeless(c.part.next(), c.log, c.peers));
  CHECK(c.claim.is_hopeless(c.part.next(), c.log, fewer));
}
