// How the judge treats voters, leaving and joining nodes, and refusals. Defaults: settle 15 s.
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

namespace {

constexpr EventId a1 = EventId::of(n1, 1);
constexpr EventId own1 = EventId::made_in(1, 1), own2 = EventId::made_in(1, 2);

// n1..n3 vote from the beginning, n4 and n5 may join.
sim::Scenario three_founders() {
  auto scenario = group_of(5);
  scenario.group.members[n4].founder = scenario.group.members[n5].founder = false;
  return scenario;
}

HandMadeRun& start_founders(HandMadeRun& log) {
  return log.start(n1).start(n2).start(n3);
}

}  // namespace

TEST_CASE("who votes: the founders, until an entry that says otherwise is delivered") {
  HandMadeRun log{three_founders()};
  start_founders(log).lead(n3, 1);
  SECTION("two of three founders are a quorum, though five may take part") {
    log.at_s(1).crash(n3).at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("one is not") {
    log.at_s(1).crash(n3).crash(n2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("learners do not count for it") {
    log.at_s(1).start(n4).start(n5).crash(n3).crash(n2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("nor does a learner lead, however high") {
    log.at_s(1).start(n5).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("a learner must get what is delivered") {
    log.at_s(1).start(n5).at_s(2).submit(a1).deliver({n1, n2, n3}, 1, a1).at_s(20);
    CHECK(log.broken() == Names{"liveness"});
    CHECK(log.fresh[0].detail.find("n5 has neither delivered") == 0);
  }
  SECTION("one that has not joined must not") {
    log.at_s(2).submit(a1).deliver({n1, n2, n3}, 1, a1).at_s(20);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("who votes: from the first delivery of the entry on, anywhere") {
  HandMadeRun log{three_founders()};
  start_founders(log).start(n5).lead(n3, 1).at_s(1).deliver_voters({n3}, 1, own1, "0 1 2 4");
  SECTION("the new voter must lead, once that has settled") {
    log.at_s(17);
    CHECK(log.broken() == Names{"bully"});
    CHECK(log.fresh[0].detail.find("from 16.000 s to 17.000 s, though nothing was disturbed since 1.000 s") !=
          std::string::npos);
  }
  SECTION("it does") {
    log.at_s(15).lead(n5, 2).at_s(40);
    CHECK(log.broken().empty());
  }
  SECTION("four voters: two are no quorum any more") {
    log.at_s(2).crash(n3).crash(n5).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("later deliveries of it disturb nothing") {
    log.at_s(15).lead(n5, 2).at_s(17).deliver_voters({n1, n2, n5}, 1, own1, "0 1 2 4").follow(n5, 2).at_s(23);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("the period that it ends is judged") {
    log.at_s(15).lead(n5, 2).at_s(20).follow(n5, 2).at_s(26).deliver_voters({n3}, 2, own2, "0 1 2");
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
}

TEST_CASE("who votes: from the ordering of the entry on, a quorum must be one of the new voters too") {
  HandMadeRun log{three_founders()};
  start_founders(log).start(n4).lead(n3, 1).at_s(1).order_voters(n3, 1, own1, "0 1 2 3");
  SECTION("two of the three are none of the four") {
    log.at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("three of the four are one of the three") {
    log.at_s(2).crash(n3).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness", "membership"});
  }
  SECTION("nor when later entries follow it") {
    log.order(n1, 2, a1, 2).at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("until another entry has its place") {
    log.order(n1, 1, own2, 2).at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("if the leader that has put it there is among them") {
    log.order(n4, 1, own2, 2).at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("or has committed it") {
    log.order(n4, 1, own2, 2).put(core::Kind::commit, n4, {.epoch = 2, .seq = 1}).at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("an entry of its own epoch does not take it away") {
    log.order(n3, 1, own2).at_s(2).crash(n3).crash(n4).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("or until there is another change") {
    log.order_voters(n1, 1, own2, "0 1 2 4", 2).at_s(2).crash(n3).at_s(30);  // n4 has no vote in it
    CHECK(log.broken().empty());
  }
  SECTION("when fewer than a quorum of the new ones remember, the group has halted") {
    log.at_s(2).crash(n3).restart_forgetful(n3);
    CHECK_FALSE(log.end_s(3).halted);
    log.crash(n4).restart_forgetful(n4);
    CHECK(log.end_s(4).halted);
  }
}

TEST_CASE("who votes: until the entry is delivered, a quorum must be one of the old voters too") {
  HandMadeRun log{4};
  log.start_all().lead(n4, 1).at_s(1).order_voters(n4, 1, own1, "0 1 2").at_s(2);
  SECTION("two of the three are none of the four") {
    log.crash(n3).crash(n4).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("they are a quorum when it is delivered") {
    log.deliver_voters({n4}, 1, own1, "0 1 2").crash(n3).crash(n4).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness", "membership"});  // nobody has asked for that removal
  }
}

TEST_CASE("the ordering of such an entry is a disturbance") {
  HandMadeRun log{3};
  log.start_all().lead(n3, 1).at_s(10).follow(n3, 1).at_s(14);
  SECTION("what it interrupts is not settled") {
    log.order_voters(n3, 1, own1, "0 1").at_s(28);
    CHECK(log.broken().empty());
  }
  SECTION("that of another entry is none") {
    log.order(n3, 1, own1).at_s(28);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
}

TEST_CASE("a node that is about to leave does not have to lead") {
  HandMadeRun log{5};
  log.scenario.membership = {{sim::MembershipChange::Kind::leave, {{sim::Atom::Who::all}}, Duration::s(1)}};
  log.start_all().lead(n5, 1).at_s(1).leave(n5);
  SECTION("the next one leads") {
    log.follow(n5, 1).at_s(2).lead(n4, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("it goes on leading") {
    log.at_s(20);
    CHECK(log.broken() == Names{"bully"});
    CHECK(log.fresh[0].detail.find("the highest of them is n4") != std::string::npos);
  }
  SECTION("asking to leave is a disturbance") {
    log.at_s(15).follow(n5, 1).at_s(15).lead(n4, 2).at_s(40);
    CHECK(log.broken() == Names{"membership"});  // it never leaves
  }
  SECTION("a restart makes it stay") {
    log.at_s(2).crash(n5).restart(n5).lead(n5, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("without it, fewer are a quorum") {
    log.follow(n5, 1).at_s(2).lead(n4, 2).deliver_voters({n4}, 1, own1, "0 1 2 3").left(n5);
    log.deliver_voters({n1, n2, n3}, 1, own1, "0 1 2 3").deliver_voters({n4}, 2, own2, "0 1 2").crash(n4).crash(n3);
    log.at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("where all leave nobody has to lead") {
    for (const Member node : {n1, n2, n3, n4}) log.leave(node);
    log.follow(n5, 1).at_s(30);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("a snapshot counts as delivery") {
  HandMadeRun log{3};
  log.start_all().submit(a1).deliver({n1, n2}, 1, own1).deliver({n1, n2}, 2, a1);
  const EventId a2 = EventId::of(n1, 2);
  SECTION("the node goes on after it") {
    log.snapshot(n3, 2).submit(a2, {a1}).deliver({n1, n2, n3}, 3, a2).at_s(20).lead(n3, 1);
    CHECK(log.broken() == Names{"bully", "liveness"});  // nobody led, but everybody has everything
    for (const sim::Violation& violation : log.fresh)
      CHECK((violation.invariant == "progress" || violation.detail.find("n1:") == std::string::npos));
  }
  SECTION("not elsewhere") {
    log.snapshot(n3, 2).submit(a2).deliver(n1, 3, a2).deliver(n3, 4, own2);
    CHECK(log.broken() == Names{"no_gap"});
  }
  SECTION("what it covers is not delivered again") {
    log.snapshot(n3, 2).deliver(n3, 2, a1);
    CHECK(log.broken() == Names{"integrity", "no_gap"});
  }
  SECTION("one that covers what nobody delivered") {
    log.snapshot(n3, 3);
    CHECK(log.broken() == Names{"integrity"});
  }
  SECTION("one that is behind the node takes nothing away") {
    log.submit(a2).snapshot(n1, 1).deliver({n1, n2}, 3, a2);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("a node with different settings does not belong to the group") {
  HandMadeRun log{3};
  log.scenario.own_settings[n3] = log.scenario.group;
  log.start_all().at_s(1).lead(n2, 1);
  SECTION("refused by all: the others carry on without it") {
    log.refuse(n1, n3).refuse(n2, n3).submit(a1).deliver({n1, n2}, 1, a1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("it makes no difference who says so") {
    log.refuse(n3, n1).refuse(n3, n2).submit(a1).deliver({n1, n2}, 1, a1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("a refusal without different settings excuses nothing") {
    log.refuse(n1, n2).refuse(n1, n3).refuse(n2, n3).follow(n2, 1).at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("refused by nobody: the highest must lead") {
    log.at_s(20);
    CHECK(log.broken() == Names{"bully"});
  }
  SECTION("those that are left must have a leader") {
    log.refuse(n1, n3).refuse(n2, n3).follow(n2, 1).at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("it starts anew, with the right settings it may be") {
    log.refuse(n1, n3).refuse(n2, n3).at_s(2).crash(n3).restart(n3).at_s(20);
    CHECK(log.broken() == Names{"bully"});
  }
}
