#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;

TEST_CASE("epoch_leader: two leaders of one epoch") {
  HandMadeRun log{3};
  log.start_all().lead(n3, 1);
  SECTION("both call themselves leader") {
    log.at_s(2).lead(n2, 1);
    CHECK(log.broken() == Names{"epoch_leader"});
    CHECK(log.fresh[0].detail == "epoch 1 is led by n3 and by n2");
  }
  SECTION("the other one sequences in it") {
    log.order(n2, 1, EventId::of(n1, 1), 1);
    CHECK(log.broken() == Names{"epoch_leader"});
  }
  SECTION("long after the first has gone") {
    log.crash(n3).lead(n2, 2).crash(n2).lead(n1, 1);
    CHECK(log.broken() == Names{"epoch_leader"});
  }
  SECTION("two leaders of different epochs are normal for a while") {
    log.lead(n2, 2).order(n3, 1, EventId::of(n1, 1), 1).order(n2, 1, EventId::of(n1, 1), 2);
    CHECK(log.broken().empty());
  }
  SECTION("one that leads again and again") {
    log.follow(n3, 1).lead(n3, 1);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("monotone: epochs of a node") {
  HandMadeRun log{3};
  log.start_all().follow(n1, 2);
  SECTION("back within an incarnation") {
    log.follow(n1, 1);
    CHECK(log.broken() == Names{"monotone"});
    CHECK(log.fresh[0].detail == "n1 is in epoch 1, after epoch 2");
  }
  SECTION("back across a restart") {
    log.crash(n1).restart(n1).follow(n1, 1);
    CHECK(log.broken() == Names{"monotone"});
  }
  SECTION("the same again, and forward") {
    log.crash(n1).restart(n1).follow(n1, 2).follow(n1, 3);
    CHECK(log.broken().empty());
  }
  SECTION("other nodes are their own") {
    log.follow(n2, 1);
    CHECK(log.broken().empty());
  }
  SECTION("following an older leader again") {
    log.believe(n1, n3, 2).believe(n1, n2, 1);
    CHECK(log.broken() == Names{"monotone"});
  }
  SECTION("following nobody in between") {
    log.believe(n1, n3, 2).believe(n1, core::kNobody, 0).believe(n1, n3, 2);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("monotone: commits of a node") {
  HandMadeRun log{3};
  log.start_all().commit(n1, 5);
  SECTION("back within an incarnation") {
    log.commit(n1, 4);
    CHECK(log.broken() == Names{"monotone"});
    CHECK(log.fresh[0].detail == "n1 commits up to 4, after 5");
  }
  SECTION("back after a restart, which has to learn them again") {
    log.crash(n1).restart(n1).commit(n1, 4);
    CHECK(log.broken().empty());
  }
}

TEST_CASE("bully: the highest live node leads once things have settled") {
  HandMadeRun log{5};
  log.start_all();
  SECTION("the highest leads") {
    log.at_s(2).lead(n5, 1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("another one leads") {
    log.at_s(2).lead(n4, 1).at_s(20);
    CHECK(log.broken() == Names{"bully"});
    CHECK(log.fresh[0].detail ==
          "n1, n2, n3, n4 and n5 were led by n4 from 15.000 s to 20.000 s, though nothing was disturbed since "
          "0.000 s; the highest of them is n5");
  }
  SECTION("another one leads, but things settle only later") {
    log.at_s(2).lead(n4, 1).at_s(14).lead(n5, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("the highest takes over too late") {
    log.at_s(2).lead(n4, 1).at_s(16).lead(n5, 2).at_s(20);
    CHECK(log.broken() == Names{"bully"});
    CHECK(log.fresh[0].at == core::Instant{Duration::s(16).ns});
  }
  SECTION("the highest loses the lead, and has `settle` to take it back") {
    const int second = GENERATE(34, 36);
    log.lead(n5, 1).at_s(20).follow(n5, 1).at_s(21).lead(n4, 2).at_s(second).lead(n5, 3).at_s(60);
    CHECK(log.broken() == (second > 35 ? Names{"bully"} : Names{}));
  }
  SECTION("the highest is dead: the next leads") {
    log.at_s(2).lead(n5, 1).at_s(3).crash(n5).at_s(5).lead(n4, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("the highest is paused, and believes on") {
    log.at_s(2).lead(n5, 1).at_s(3).pause(n5).at_s(5).lead(n4, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("nobody leads") {
    log.at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
}

TEST_CASE("bully goes by rank before id, and lets the incumbent lead where nobody takes over") {
  auto scenario = group_of(3);
  SECTION("rank") {
    scenario.group.members[n1].rank = 1;
    HandMadeRun log{scenario};
    log.start_all().lead(n1, 1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("takeover: never") {
    scenario.group.takeover = core::Takeover::never;
    HandMadeRun log{scenario};
    log.start_all().lead(n1, 1).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("takeover: never, and nobody leads") {
    scenario.group.takeover = core::Takeover::never;
    HandMadeRun log{scenario};
    log.start_all().at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
}

TEST_CASE("bully: each side for itself") {
  auto scenario = group_of(5);
  const auto links = between({n1, n2}, {n3, n4, n5});
  SECTION("with a majority only the larger side is judged") {
    HandMadeRun log{scenario};
    log.start_all().lead(n5, 1).at_s(2).fault("partition", 0, links).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("the larger side is led by its own highest") {
    HandMadeRun log{scenario};
    log.start_all().lead(n5, 1).at_s(2).fault("partition", 0, between({n5, n1}, {n2, n3, n4})).at_s(5).lead(n4, 2);
    log.at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("who still believes in an older epoch does not count") {
    HandMadeRun log{scenario};
    log.start_all().lead(n3, 1).at_s(2).fault("partition", 0, between({n4, n5}, {n1, n2, n3})).at_s(5).lead(n5, 2);
    log.at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
  }
  SECTION("without quorum both sides are") {
    scenario.group.quorum = core::Quorum::none;
    HandMadeRun log{scenario};
    log.start_all().lead(n5, 1).at_s(2).fault("partition", 0, links).at_s(5).lead(n2, 2).at_s(20);
    CHECK(log.broken().empty());
  }
  SECTION("without quorum a component without a leader is a violation") {
    scenario.group.quorum = core::Quorum::none;
    HandMadeRun log{scenario};
    log.start_all().lead(n5, 1).at_s(2).fault("partition", 0, links).at_s(20);
    CHECK(log.broken() == Names{"bully", "liveness"});
    CHECK(log.fresh[0].detail.find("n1 and n2 had no leader") == 0);
  }
}
