#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Who = sim::Expect::FinalLeader::Who;

namespace {

constexpr EventId a1 = EventId::of(n1, 1), a2 = EventId::of(n1, 2), b1 = EventId::of(n2, 1);

const sim::Expectation& find(const sim::Judgement& judgement, const std::string& name) {
  const auto found = std::find_if(judgement.expectations.begin(), judgement.expectations.end(),
                                  [&](const sim::Expectation& expectation) { return expectation.name == name; });
  REQUIRE(found != judgement.expectations.end());
  return *found;
}

sim::Scenario with_final_leader(Who who, Member member = core::kNobody) {
  auto scenario = group_of(5);
  scenario.expect.final_leader = {who, member};
  return scenario;
}

HandMadeRun& all_follow(HandMadeRun& log, const std::vector<Member>& nodes, Member leader) {
  for (const Member node : nodes) log.believe(node, leader, 1);
  return log;
}

}  // namespace

TEST_CASE("a quiet run passes and says what it did not exercise") {
  HandMadeRun log{3};
  log.start_all().lead(n3, 1);
  const auto judgement = log.end_s(10);
  CHECK(judgement.passed);
  CHECK(judgement.expectations.empty());
  CHECK(judgement.leader == n3);
  CHECK(judgement.epoch == 1);
  CHECK(texts_of(judgement.notes) ==
        std::vector<std::string>{"not exercised: prefix_agreement", "not exercised: no_gap", "not exercised: integrity",
                                 "not exercised: fifo", "not exercised: causal", "not exercised: durability",
                                 "not exercised: bully", "not exercised: liveness", "not exercised: progress",
                                 "not exercised: stability", "no settled period"});
}

TEST_CASE("an invariant that is named must see something") {
  HandMadeRun log{3};
  log.scenario.expect.all_invariants = false;
  log.scenario.expect.invariants = {"epoch_leader", "fifo"};
  log.scenario.expect.tolerated = {};
  log.start_all().lead(n3, 1);
  SECTION("it did not") {
    const auto judgement = log.end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK(find(judgement, "epoch_leader").held);
    CHECK_FALSE(find(judgement, "fifo").held);
    CHECK(texts_of(judgement.notes) == std::vector<std::string>{"no settled period"});
  }
  SECTION("it did") {
    log.submit(a1).deliver(n1, 1, a1);
    CHECK(log.end_s(10).passed);
  }
  SECTION("one that is not named is not judged") {
    log.submit(a1).deliver(n1, 2, a1);
    const auto judgement = log.end_s(10);
    CHECK(judgement.passed);
    CHECK(judgement.violations.empty());
  }
}

TEST_CASE("violations: asked for, tolerated, or neither") {
  HandMadeRun log{3};
  log.start_all().lead(n3, 1);
  SECTION("neither") {
    log.lead(n2, 1);
    const auto judgement = log.end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK(judgement.violation_count == 1);
  }
}

TEST_CASE("violations that are expected") {
  HandMadeRun log{3};
  log.scenario.expect.violations = {"epoch_leader"};
  log.scenario.expect.tolerated = {"no_gap", "progress"};
  log.start_all().lead(n3, 1);
  SECTION("must occur") {
    const auto judgement = log.end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK_FALSE(find(judgement, "violations").held);
    CHECK(find(judgement, "violations").detail == "epoch_leader was not violated, though the scenario expects it");
  }
  SECTION("and do") {
    CHECK(log.lead(n2, 1).end_s(10).passed);
  }
  SECTION("tolerated ones may occur too") {
    CHECK(log.lead(n2, 1).submit(a1).deliver(n1, 2, a1).end_s(10).passed);
  }
  SECTION("others may not") {
    CHECK_FALSE(log.lead(n2, 1).deliver(n1, 1, a1).end_s(10).passed);
  }
}

TEST_CASE("a violation that a node reports itself fails the run, and is not sent to the trace again") {
  HandMadeRun log{3};
  const core::Details breach{.text = "no_gap", .detail = "my log has a hole", .nodes = {}, .closed = {}};
  log.start_all().put(Kind::violation, n1, {.more = &breach});
  log.put(Kind::violation, core::kNobody, {.more = &breach});  // the judge's own, coming back
  const auto judgement = log.end_s(10);
  CHECK_FALSE(judgement.passed);
  CHECK(judgement.violation_count == 1);
  CHECK(log.fresh.empty());
}

TEST_CASE("many violations: some are told, all are counted, and none hides the others") {
  HandMadeRun log{3};
  log.start_all();
  for (core::Seq seq = 2; seq < 1002; seq += 2) log.deliver(n1, seq, EventId::made_in(1, seq));
  log.lead(n3, 1).lead(n2, 1);
  const auto judgement = log.end_s(10);
  CHECK(judgement.violation_count == 501);
  CHECK(judgement.violations.size() == 21);
  CHECK(judgement.violations.back().invariant == "epoch_leader");
  CHECK(log.fresh.size() == 21);
}

TEST_CASE("final_leader: a name") {
  HandMadeRun log{with_final_leader(Who::member, n5)};
  log.start_all();
  SECTION("all name it") {
    all_follow(log, {n1, n2, n3, n4, n5}, n5);
    CHECK(log.end_s(10).passed);
  }
  SECTION("one names another") {
    all_follow(log, {n1, n2, n3, n4, n5}, n5).believe(n2, n4, 2);
    const auto judgement = log.end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK(find(judgement, "final_leader").detail ==
          "n1 follows n5, n2 follows n4, n3 follows n5, n4 follows n5, n5 follows n5, but all should follow n5");
  }
  SECTION("one has not said since its restart") {
    all_follow(log, {n1, n2, n3, n4, n5}, n5).crash(n2).restart(n2);
    CHECK_FALSE(log.end_s(10).passed);
  }
  SECTION("the dead, the paused and the minority are not asked") {
    all_follow(log, {n1, n2, n3, n4, n5}, n4);
    all_follow(log, {n3, n4, n5}, n5).crash(n1).fault("isolate", 0, between({n2}, {n1, n3, n4, n5}));
    CHECK(log.end_s(10).passed);
  }
  SECTION("nobody is live") {
    for (const Member node : {n1, n2, n3, n4, n5}) log.crash(node);
    CHECK_FALSE(log.end_s(10).passed);
  }
}

TEST_CASE("final_leader: highest, any, none") {
  SECTION("highest: of those that are live and connected") {
    HandMadeRun log{with_final_leader(Who::highest)};
    all_follow(log.start_all(), {n1, n2, n3, n4}, n4).crash(n5);
    CHECK(log.end_s(10).passed);
  }
  SECTION("highest: not any other") {
    HandMadeRun log{with_final_leader(Who::highest)};
    all_follow(log.start_all(), {n1, n2, n3, n4, n5}, n4);
    CHECK_FALSE(log.end_s(10).passed);
  }
  SECTION("any: the same for all") {
    HandMadeRun log{with_final_leader(Who::any)};
    all_follow(log.start_all(), {n1, n2, n3, n4, n5}, n2);
    CHECK(log.end_s(10).passed);
  }
  SECTION("any: not two") {
    HandMadeRun log{with_final_leader(Who::any)};
    all_follow(log.start_all(), {n1, n2, n3, n4, n5}, n2).believe(n5, n5, 2);
    CHECK_FALSE(log.end_s(10).passed);
  }
  SECTION("any: not nobody") {
    HandMadeRun log{with_final_leader(Who::any)};
    CHECK_FALSE(log.start_all().end_s(10).passed);
  }
  SECTION("none: where no majority is left") {
    HandMadeRun log{with_final_leader(Who::none)};
    log.start_all().crash(n3).crash(n4).crash(n5).believe(n1, core::kNobody, 1);
    CHECK(log.end_s(10).passed);
  }
  SECTION("none: but one still believes") {
    HandMadeRun log{with_final_leader(Who::none)};
    log.start_all().crash(n3).crash(n4).crash(n5).believe(n1, n5, 1);
    CHECK_FALSE(log.end_s(10).passed);
  }
}

TEST_CASE("leader_within") {
  HandMadeRun log{3};
  log.scenario.expect.leader_within = Duration::s(2);
  SECTION("soon enough") {
    CHECK(log.start_all().at_s(2).lead(n3, 1).end_s(10).passed);
  }
  SECTION("too late") {
    const auto judgement = log.start_all().at_s(3).lead(n3, 1).end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK(find(judgement, "leader_within").detail ==
          "the longest time in which a connected majority had no leader was 3.000 s, from 0.000 s on; the limit is "
          "2.000 s");
  }
  SECTION("never") {
    log.scenario.expect.leader_within = Duration::s(60);
    CHECK_FALSE(log.start_all().end_s(10).passed);
  }
  SECTION("no majority to lead") {
    CHECK_FALSE(log.end_s(10).passed);
  }
}

TEST_CASE("delivered: all") {
  HandMadeRun log{3};
  log.scenario.expect.delivered_all = true;
  log.start_all();
  SECTION("at every live node, or rejected there") {
    log.submit(a1).submit(b1).crash(n3).deliver({n1, n2}, 1, a1);
    for (const Member node : {n1, n2}) log.deliver_rejection(node, 2, EventId::made_in(1, 1), b1);
    log.at_s(11).submit(a2);  // too late to be asked for
    const auto judgement = log.end_s(14);
    CHECK(judgement.passed);
    CHECK(find(judgement, "delivered").detail == "2 events accepted by 4.000 s decided at 2 live nodes");
  }
  SECTION("missing at one") {
    log.submit(a1).deliver({n1, n2}, 1, a1);
    const auto judgement = log.end_s(14);
    CHECK_FALSE(judgement.passed);
    CHECK(find(judgement, "delivered").detail == "n3 lacks 1 event, the first n1:1");
  }
  SECTION("nothing was submitted") {
    CHECK_FALSE(log.end_s(14).passed);
  }
  SECTION("nothing early enough") {
    CHECK_FALSE(log.at_s(5).submit(a1).deliver({n1, n2, n3}, 1, a1).end_s(14).passed);
  }
}

TEST_CASE("at_least counts records of every kind") {
  HandMadeRun log{3};
  log.scenario.expect.at_least = {{Kind::send, 2}, {Kind::violation, 1}};
  log.scenario.expect.tolerated = {"epoch_leader"};
  log.start_all().lead(n3, 1).put(Kind::send, n1, {.peer = n2});
  SECTION("enough") {
    CHECK(log.put(Kind::send, n1, {.peer = n2}).lead(n2, 1).end_s(10).passed);
  }
  SECTION("too few") {
    const auto judgement = log.lead(n2, 1).end_s(10);
    CHECK_FALSE(judgement.passed);
    CHECK(find(judgement, "at_least").detail == "1 send, wanted 2; 1 violation, wanted 1");
  }
}

TEST_CASE("faults must strike") {
  HandMadeRun log{3};
  log.scenario.faults.resize(1);
  log.start_all();
  CHECK(log.end_s(10).passed);
  const auto judgement = log.end_s(10, {"fault 1 (crash: leader) found nobody"});
  CHECK_FALSE(judgement.passed);
  CHECK(find(judgement, "faults").detail == "fault 1 (crash: leader) found nobody");
}
