// Defaults: settle 15 s, election_timeout + hold_timeout 10 s, an election a little over 5 s.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

namespace {

constexpr EventId a1 = EventId::of(n1, 1), b1 = EventId::of(n2, 1), e1 = EventId::of(n5, 1);
constexpr EventId own1 = EventId::made_in(1, 1);

bool noted(const sim::Judgement& judgement, const std::string& note) {
  return std::ranges::count(judgement.notes, note, &sim::Note::text) > 0;
}

}  // namespace

TEST_CASE("liveness: no gap in a settled period is longer than an election") {
  HandMadeRun log{5};
  log.start_all().lead(n5, 1);
  SECTION("a gap as short as an election") {
    log.at_s(20).follow(n5, 1).at_s(25).lead(n5, 2).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("three of them") {
    for (core::Epoch epoch = 1; epoch <= 3; ++epoch) {
      const auto second = static_cast<std::int64_t>(epoch * 20);
      log.at_s(second).follow(n5, epoch).at_s(second + 1).lead(n5, epoch + 1);
    }
    CHECK(log.broken() == Names{"stability"});
  }
  SECTION("a gap counts whole, even if it began before the group settled") {
    log.at_s(10).follow(n5, 1).at_s(16).lead(n5, 2).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("a longer gap") {
    log.at_s(20).follow(n5, 1).at_s(26).lead(n5, 2).at_s(30);
    CHECK(log.broken() == Names{"bully", "liveness"});
    CHECK_THAT(log.fresh[0].detail,
               Catch::Matchers::StartsWith("n1, n2, n3, n4 and n5 had no leader from 20.000 s to 26.000 s, though "
                                           "nothing was disturbed since 0.000 s; the limit is 5.191 s"));
  }
  SECTION("an interruption while they are not") {
    log.at_s(10).follow(n5, 1).at_s(14).lead(n5, 2).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("stepping down and leading again in one instant") {
    log.at_s(20).follow(n5, 1).lead(n5, 2).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("a disturbance begins the wait anew") {
    log.at_s(10).fault("clock", 0).at_s(20).follow(n5, 1).at_s(24).lead(n5, 2).at_s(30);
    CHECK(log.broken().empty());
  }
  SECTION("the period that a disturbance ends is judged") {
    log.at_s(16).follow(n5, 1).at_s(22).crash(n5).at_s(23);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("without a connected majority nobody has to lead") {
    log.at_s(1).crash(n5).crash(n4).crash(n3).at_s(30);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("liveness: events accepted in time are decided at every node of the majority") {
  HandMadeRun log{5};
  log.start_all().lead(n5, 1).at_s(5).submit(a1);
  SECTION("delivered nowhere") {
    log.at_s(20);
    CHECK(log.broken() == Names{"liveness"});
    CHECK(log.fresh[0].detail ==
          "n1 has neither delivered nor seen rejected n1:1, accepted at n1 at 5.000 s (in all 1 event "
          "overdue), by 20.000 s, though nothing was disturbed since 0.000 s");
    CHECK(std::ranges::count(log.fresh, "liveness", &sim::Violation::invariant) == 5);  // one for each node
  }
  SECTION("delivered at all but one") {
    log.deliver({n1, n2, n3, n5}, 1, a1).at_s(20);
    CHECK(log.broken() == Names{"liveness"});
    CHECK(std::ranges::count(log.fresh, "liveness", &sim::Violation::invariant) == 1);
    CHECK(log.fresh[0].detail.find("n4 ") == 0);
  }
  SECTION("delivered at all") {
    log.deliver({n1, n2, n3, n4, n5}, 1, a1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("rejected at some, which is the same entry at the others") {
    for (const Member node : {n1, n2, n3, n4, n5}) log.deliver_rejection(node, 1, own1, a1);
    log.at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("rejected, but one node has not heard of it") {
    for (const Member node : {n1, n2, n3, n4}) log.deliver_rejection(node, 1, own1, a1);
    log.at_s(20);
    CHECK(log.broken() == Names{"liveness"});
  }
  SECTION("accepted too late to be asked for") {
    log.deliver({n1, n2, n3, n4, n5}, 1, a1).at_s(11).submit(b1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("a restarted node must have it again") {
    log.deliver({n1, n2, n3, n4, n5}, 1, a1).crash(n2).restart(n2, 0).at_s(21);
    CHECK(log.broken() == Names{"liveness"});
  }
  SECTION("a restarted node whose state covers it has it") {
    log.deliver({n1, n2, n3, n4, n5}, 1, a1).crash(n2).restart(n2, 1).at_s(21);
    CHECK(log.broken().empty());
  }
  SECTION("paused and dead nodes need not") {
    log.deliver({n1, n3, n5}, 1, a1).pause(n2).crash(n4).at_s(21);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("liveness: a clean partition in force is judged on the majority's side only") {
  HandMadeRun log{5};
  log.start_all().lead(n5, 1).at_s(1).fault("partition", 0, between({n1, n2}, {n3, n4, n5}));
  log.at_s(2).submit(a1);
  SECTION("what the minority accepts may wait") {
    log.at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("what the majority accepts may not") {
    log.submit(e1).deliver({n3, n5}, 1, e1).at_s(20);
    CHECK(log.broken() == Names{"liveness"});
    CHECK(log.fresh[0].detail.find("n4 ") == 0);
  }
  SECTION("after the heal the minority's event is due as well") {
    log.at_s(18).heal("partition", 0).at_s(40);
    CHECK(log.broken() == Names{"liveness"});
  }
  SECTION("a healed group has to settle first") {
    log.at_s(18).heal("partition", 0).at_s(33);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("what keeps a period from being settled") {
  HandMadeRun log{5};
  log.scenario.network.loss_ppm = 500'000;  // a link fault exempts only a majority on bad links
  log.start_all().at_s(1);
  SECTION("nothing: then a group without a leader is a violation") {
    CHECK(names_of(log.end_s(30).violations) == Names{"bully", "liveness"});
  }
  SECTION("a one-way cut in force") {
    log.fault("cut", 0, {{n1, n3}});
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("a two-way cut between two nodes, which others reach both") {
    log.fault("cut", 0, between({n1}, {n3}));
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("a bridge") {
    log.fault("partition", 0, between({n1, n2}, {n4, n5}));
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("not a bridge whose middle is dead: two sides, neither a majority") {
    log.fault("partition", 0, between({n1, n2}, {n4, n5})).crash(n3);
    const auto judgement = log.end_s(60);
    CHECK_FALSE(noted(judgement, "no settled period"));
    CHECK(noted(judgement, "not exercised: liveness"));
  }
  SECTION("a link fault in force") {
    log.fault("link", 0);
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("a repeated link fault, of which one is still in force") {
    log.fault("link", 0).at_s(2).fault("link", 0).at_s(3).heal("link", 0);
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("a link fault that has ended does not") {
    log.fault("link", 0).at_s(2).fault("link", 0).at_s(3).heal("link", 0).heal("link", 0);
    CHECK(names_of(log.end_s(60).violations) == Names{"bully", "liveness"});
  }
  SECTION("heal: all ends link faults too") {
    log.fault("link", 0).at_s(2).fault("heal", 1);
    CHECK(names_of(log.end_s(60).violations) == Names{"bully", "liveness"});
  }
  SECTION("disturbances one after the other") {
    for (int second = 2; second < 60; second += 10) log.at_s(second).fault("disk", 0);
    CHECK(noted(log.end_s(60), "no settled period"));
  }
  SECTION("a run that is too short") {
    CHECK(noted(log.end_s(15), "no settled period"));
  }
}

TEST_CASE("the longest time without a leader") {
  HandMadeRun log{5};
  log.start_all();
  SECTION("the start of the run counts") {
    log.at_s(3).lead(n5, 1);
    CHECK(log.end_s(10).longest_leaderless == Duration::s(3));
  }
  SECTION("a fail-over") {
    log.at_s(1).lead(n5, 1).at_s(10).crash(n5).at_s(14).lead(n4, 2);
    CHECK(log.end_s(30).longest_leaderless == Duration::s(4));
  }
  SECTION("up to the end of the run") {
    log.at_s(1).lead(n5, 1).at_s(10).follow(n5, 1);
    CHECK(log.end_s(30).longest_leaderless == Duration::s(20));
  }
  SECTION("a leader on the wrong side of a partition leads nobody") {
    log.at_s(1).lead(n5, 1).at_s(10).fault("isolate", 0, between({n5}, {n1, n2, n3, n4})).at_s(13).lead(n4, 2);
    CHECK(log.end_s(14).longest_leaderless == Duration::s(3));
  }
  SECTION("a paused leader leads nobody, until it wakes") {
    log.at_s(1).lead(n5, 1).at_s(10).pause(n5).at_s(12).resume(n5);
    CHECK(log.end_s(14).longest_leaderless == Duration::s(2));
  }
  SECTION("without a majority the clock stands still") {
    log.at_s(1).lead(n5, 1).at_s(10).crash(n5).at_s(11).crash(n4).crash(n3).at_s(29).restart(n3);
    CHECK(log.end_s(30).longest_leaderless == Duration::s(1));
  }
  SECTION("relays: a leader that hears a quorum leads who cannot hear it") {
    log.at_s(1).lead(n5, 1).at_s(5).fault("partition", 0, between({n1, n2}, {n4, n5}));
    CHECK(log.end_s(30).longest_leaderless == Duration::s(1));
  }
}

TEST_CASE("liveness: a node that reaches the leader only through others must deliver too") {
  HandMadeRun log{3};
  log.start_all().lead(n3, 1).fault("cut", 0, between({n1}, {n3})).at_s(1).submit(b1).deliver({n2, n3}, 1, b1);
  SECTION("in time") {
    CHECK(log.at_s(29).deliver(n1, 1, b1).at_s(60).broken().empty());
  }
  SECTION("late") {
    CHECK(log.at_s(31).deliver(n1, 1, b1).at_s(60).broken() == Names{"liveness"});
  }
  SECTION("never") {
    CHECK(log.at_s(60).broken() == Names{"liveness"});
  }
}

TEST_CASE("liveness: a bridge excuses a node without memory only while that reaches no quorum") {
  HandMadeRun log{5};
  log.start_all().lead(n5, 1).crash(n1).restart_forgetful(n1);
  const bool reaches_quorum = GENERATE(true, false);
  log.fault("cut", 0, reaches_quorum ? between({n1}, {n5}) : between({n1}, {n3, n4, n5}));
  log.at_s(1).submit(b1).deliver({n2, n3, n4, n5}, 1, b1).at_s(60);
  CHECK(log.broken().contains("liveness") == reaches_quorum);
}

TEST_CASE("liveness: a thin link excuses no stall of a small event") {
  sim::Scenario scenario = group_of(3);
  scenario.network.bits_per_second = 1'000'000;
  HandMadeRun log{scenario};
  log.start_all().lead(n3, 1).at_s(20).submit(b1).deliver({n2, n3}, 1, b1);
  CHECK(log.at_s(35).deliver(n1, 1, b1).at_s(60).broken() == Names{"liveness"});
}

TEST_CASE("liveness: a new leader has its own time for an old event, and no more") {
  const auto [second, late] = GENERATE(table<int, bool>({{21, false}, {23, true}}));
  HandMadeRun log{3};
  log.start_all().at_s(1).submit(b1).at_s(12).lead(n3, 1).at_s(second).deliver({n1, n2, n3}, 1, b1);
  CHECK(log.at_s(60).broken().contains("liveness") == late);
}

TEST_CASE("liveness: a backlog must move, and new events do not move it") {
  constexpr EventId b2 = EventId::of(n2, 2);
  HandMadeRun log{3};
  log.start_all().lead(n3, 1).at_s(20).submit(b1).submit(b2).at_s(29).deliver({n1, n2, n3}, 1, b1);
  log.at_s(35).submit(a1).deliver({n1, n2, n3}, 2, a1);
  const int second = GENERATE(38, 40);
  CHECK(log.at_s(second).deliver({n1, n2, n3}, 3, b2).at_s(60).broken().contains("liveness") == (second > 39));
}

TEST_CASE("liveness: ever new terms do not excuse an event for ever") {
  const core::Epoch terms = GENERATE(6U, 8U);
  HandMadeRun log{3};
  log.start_all().lead(n3, 1).submit(b1);
  for (core::Epoch epoch = 1; epoch <= terms; ++epoch)
    log.at_s(static_cast<std::int64_t>(epoch * 5)).follow(n3, epoch).lead(n3, epoch + 1);
  CHECK(log.broken().contains("liveness") == (terms == 8));
}

TEST_CASE("liveness: a disk that takes time excuses no lost event") {
  HandMadeRun log{3};
  log.scenario.disk_latency = {sim::Latency::Shape::fixed, Duration::ms(2), {}};
  log.start_all().lead(n3, 1).deliver({n1, n2, n3}, 1, own1).submit(b1).deliver({n2, n3}, 2, b1);
  CHECK(log.at_s(60).broken().contains("liveness"));
}

TEST_CASE("liveness: short timers leave time for repeats on lossy links") {
  HandMadeRun log{3};
  log.scenario.group.timing.election_timeout = Duration::s(1);
  log.scenario.group.timing.hold_timeout = Duration::s(1);
  log.scenario.network.loss_ppm = GENERATE(0U, 80'000U);
  log.start_all().lead(n3, 1).at_s(20).submit(b1).at_s(25).deliver({n1, n2, n3}, 1, b1);
  CHECK(log.at_s(60).broken().contains("liveness") == (log.scenario.network.loss_ppm == 0));
}
