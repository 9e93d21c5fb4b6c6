// How the judge treats lost memory. Defaults: settle 15 s, election_timeout + hold_timeout 10 s.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

namespace {

constexpr EventId a1 = EventId::of(n1, 1), b1 = EventId::of(n2, 1);

sim::Scenario forgetful_group(std::size_t nodes) {
  auto scenario = group_of(nodes);
  scenario.group.storage = core::Storage::memory;
  return scenario;
}

bool noted(const sim::Judgement& judgement, const std::string& note) {
  return std::ranges::count(judgement.notes, note, &sim::Note::text) > 0;
}

}  // namespace

TEST_CASE("monotone starts again when the memory is lost") {
  SECTION("a damaged disk, dropped") {
    HandMadeRun log{3};
    log.start_all().follow(n1, 7).believe(n1, n3, 7).crash(n1).restart_forgetful(n1);
    log.recover(n1).believe(n1, n2, 6).follow(n1, 6);
    CHECK(log.broken().empty());
  }
  SECTION("an undamaged one") {
    HandMadeRun log{3};
    log.start_all().follow(n1, 7).crash(n1).restart(n1).follow(n1, 6);
    CHECK(log.broken() == Names{"monotone"});
  }
  SECTION("every restart where storage is volatile") {
    HandMadeRun log{forgetful_group(3)};
    log.start_all().follow(n1, 7).crash(n1).restart(n1).recover(n1).follow(n1, 6);
    CHECK(log.broken().empty());
  }
  SECTION("but within an incarnation it holds there too") {
    HandMadeRun log{forgetful_group(3)};
    log.start_all().follow(n1, 7).follow(n1, 6);
    CHECK(log.broken() == Names{"monotone"});
  }
}

TEST_CASE("fewer than a quorum have their memory: the group has halted by design") {
  HandMadeRun log{forgetful_group(3)};
  const std::string note = "halted by design at 2.000 s: fewer than a quorum still have their memory";
  log.start_all().lead(n3, 1).submit(a1).deliver({n1, n2, n3}, 1, a1).ack(a1, 1).at_s(2).crash(n3);
  SECTION("two crashes of three at once: nothing is judged from then on") {
    log.crash(n2).restart(n2).restart(n3).recover(n2).recover(n3).at_s(3).deliver(n2, 1, b1);
    const auto judgement = log.end_s(60);
    CHECK(noted(judgement, note));
    CHECK(names_of(judgement.violations) == Names{"integrity", "prefix_agreement"});  // these still are
  }
  SECTION("it ends when a quorum has its memory again") {
    log.crash(n2).restart(n2).restart(n3).follow(n2, 1).follow(n3, 1);
    const auto judgement = log.end_s(60);
    CHECK_FALSE(judgement.halted);
    CHECK(names_of(judgement.violations) == Names{"bully", "liveness"});
  }
  SECTION("one crash of three: the two others remember, so they need a leader") {
    log.restart(n3).recover(n3);
    const auto judgement = log.end_s(60);
    CHECK_FALSE(noted(judgement, note));
    CHECK(names_of(judgement.violations) == Names{"bully", "liveness"});
  }
  SECTION("one after the other, each recovered before the next crash") {
    log.restart(n3).recover(n3).at_s(3).follow(n3, 2).at_s(4).crash(n2).at_s(5).lead(n3, 3).snapshot(n3, 1).at_s(40);
    CHECK(log.broken().empty());
  }
  SECTION("what was broken before it halted is told") {
    HandMadeRun other{forgetful_group(3)};
    other.start_all().at_s(20).crash(n3).crash(n2);
    CHECK(other.broken() == Names{"bully", "liveness"});
  }
}

TEST_CASE("a halt that a leader causes knowingly has no excuse") {
  HandMadeRun log{3};
  const auto ask = [&](Kind kind, std::uint64_t number) {
    const bool sends = kind == Kind::send;
    log.put(kind, sends ? n1 : n3, {.type = core::MessageType::recover, .peer = sends ? n3 : n1, .number = number});
  };
  log.scenario.membership = {{sim::MembershipChange::Kind::leave, {{sim::Atom::Who::member, n2}}, Duration::s(3)}};
  log.start_all().lead(n3, 1).at_s(2).crash(n1).restart_forgetful(n1).recover(n1);
  ask(Kind::send, 7);
  bool is_excused = true;
  SECTION("the leader has not heard of the loss") {}
  SECTION("it has heard only of an earlier one") {
    ask(Kind::recv, 6);
  }
  SECTION("it has restarted since it heard") {
    ask(Kind::recv, 7);
    log.crash(n3).restart(n3).lead(n3, 2);
  }
  SECTION("the member has told it") {
    ask(Kind::recv, 7);
    is_excused = false;
  }
  SECTION("it suspects the member") {
    log.suspect(n3, n1);
    is_excused = false;
  }
  log.at_s(3).order_voters(n3, 1, EventId::made_in(2, 1), "0 2", 2).at_s(8).follow(n3, 2);
  const sim::Judgement judgement = log.end_s(60);
  CHECK(judgement.halted == is_excused);
  CHECK(names_of(judgement.violations).contains("liveness") != is_excused);
}

TEST_CASE("what does not halt a group") {
  SECTION("crashes where disks remember") {
    HandMadeRun log{3};
    log.start_all().lead(n3, 1).at_s(2).crash(n3).crash(n2).restart(n2).restart(n3);
    CHECK(names_of(log.end_s(60).violations) == Names{"bully", "liveness"});
  }
  SECTION("pauses") {
    HandMadeRun log{forgetful_group(3)};
    log.start_all().lead(n3, 1).at_s(2).pause(n3).pause(n2).resume(n2).resume(n3).follow(n3, 1);
    CHECK(names_of(log.end_s(60).violations) == Names{"bully", "liveness"});
  }
  SECTION("no quorum: nobody has to remember") {
    auto scenario = forgetful_group(3);
    scenario.group.quorum = core::Quorum::none;
    HandMadeRun log{scenario};
    log.start_all().lead(n3, 1).at_s(2).crash(n3).crash(n2).restart(n2).restart(n3);
    const auto judgement = log.end_s(60);
    CHECK(names_of(judgement.violations) == Names{"bully", "liveness"});
    CHECK(judgement.notes.back().text.find("halted") == std::string::npos);
  }
  SECTION("one damaged disk of three") {
    HandMadeRun log{3};
    log.start_all().lead(n3, 1).at_s(2).crash(n3).restart_forgetful(n3).recover(n3);
    CHECK(names_of(log.end_s(60).violations) == Names{"bully", "liveness"});
  }
}

TEST_CASE("a node that has lost its memory counts for no quorum until it has recovered") {
  HandMadeRun log{5};
  log.start_all().lead(n5, 1).at_s(2).crash(n4).restart_forgetful(n4).recover(n4).crash(n5).crash(n3);
  SECTION("two that remember and one that does not are no majority of five") {
    log.at_s(40);
    CHECK(log.broken().empty());
  }
  SECTION("they are one from the moment it remembers") {
    log.at_s(30).follow(n4, 1).at_s(36).lead(n4, 2).at_s(40);
    REQUIRE(log.broken() == Names{"bully", "liveness"});
    CHECK(log.fresh[0].detail.find("from 30.000 s to 36.000 s") != std::string::npos);
  }
  SECTION("soon enough") {
    log.at_s(3).follow(n4, 1).at_s(5).lead(n4, 2).at_s(40);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("events of a node that has lost its memory") {
  auto scenario = forgetful_group(3);
  scenario.expect.delivered_all = true;
  HandMadeRun log{scenario};
  log.start_all().lead(n3, 1).submit(b1).deliver({n1, n2, n3}, 1, b1).ack(b1, 1).submit(a1).at_s(1);
  const auto come_back = [&] { log.restart(n1).recover(n1).follow(n1, 1).snapshot(n1, 1); };
  SECTION("not acknowledged when its origin crashed: nobody asks for it") {
    log.crash(n1), come_back();
    const auto judgement = log.end_s(60);
    CHECK(judgement.passed);
    CHECK(judgement.expectations.at(0).detail == "1 event accepted by 50.000 s decided at 3 live nodes");
  }
  SECTION("delivered by some all the same: nobody asks the others") {
    log.deliver(n3, 2, a1).crash(n1), come_back();
    CHECK(log.end_s(60).passed);
  }
  SECTION("acknowledged: it is asked for") {
    log.deliver(n1, 2, a1).ack(a1, 2).crash(n1), come_back();
    const auto judgement = log.end_s(60);
    CHECK_FALSE(judgement.passed);
    CHECK(names_of(judgement.violations).contains("liveness"));
  }
  SECTION("covered by a snapshot at its origin: it is asked for") {
    log.deliver(n3, 2, a1).snapshot(n1, 2).crash(n1), come_back();
    CHECK(names_of(log.end_s(60).violations).contains("liveness"));
  }
  SECTION("its origin did not crash: it is asked for") {
    CHECK(names_of(log.end_s(60).violations).contains("liveness"));
  }
}

TEST_CASE("events of a node whose disk was damaged") {
  HandMadeRun log{3};
  log.scenario.expect.delivered_all = true;
  log.start_all().lead(n3, 1).submit(b1).deliver({n1, n2, n3}, 1, b1).submit(a1).at_s(1).crash(n1);
  SECTION("are lost with it") {
    log.restart_forgetful(n1).recover(n1).follow(n1, 1).snapshot(n1, 1);
    CHECK(log.end_s(60).passed);
  }
  SECTION("and not without damage") {
    log.restart(n1, 1).follow(n1, 1);
    CHECK_FALSE(log.end_s(60).passed);
  }
}

TEST_CASE("a halted group does not have to deliver, but safety still holds") {
  auto scenario = forgetful_group(3);
  scenario.expect.delivered_all = true;
  HandMadeRun log{scenario};
  log.start_all().lead(n3, 1).at_s(15).submit(a1).at_s(20);
  SECTION("halted") {
    log.deliver({n1, n2, n3}, 1, a1).crash(n1).crash(n2);
    const auto judgement = log.end_s(60);
    CHECK(judgement.passed);
    CHECK(judgement.expectations.at(0).detail == "not required: the group halted by design at 20.000 s");
  }
  SECTION("nearly") {
    log.deliver({n1, n2, n3}, 1, a1).crash(n1);
    CHECK(log.end_s(60).passed);
  }
  SECTION("nearly, and something is missing") {
    log.deliver({n1, n3}, 1, a1).crash(n1);
    CHECK_FALSE(log.end_s(60).passed);
  }
}
