// Expectations about times, orders and limits, judged on records made by hand.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Who = sim::Expect::FinalLeader::Who;

namespace {

constexpr EventId a1 = EventId::of(n1, 1), b1 = EventId::of(n2, 1), b2 = EventId::of(n2, 2);

std::string answer(const sim::Judgement& judgement, const std::string& name) {
  for (const sim::Expectation& expectation : judgement.expectations)
    if (expectation.name == name) return (expectation.held ? "held: " : "failed: ") + expectation.detail;
  return "not judged";
}

sim::Scenario with_acked_within(Duration limit) {
  sim::Scenario scenario = group_of(3);
  scenario.expect.acked_within = limit;
  return scenario;
}

}  // namespace

TEST_CASE("acked_within is the longest wait for an answer") {
  HandMadeRun log{with_acked_within(Duration::s(2))};
  log.start_all().at_s(1).submit(a1).submit(b1);
  SECTION("soon enough") {
    log.at_s(3).ack(a1, 1).put(Kind::reject, n2, {.id = b1});
    CHECK(answer(log.end_s(10), "acked_within") ==
          "held: the longest wait was 2.000 s: n1:1 was accepted at 1.000 s, and was answered at 3.000 s; the limit is "
          "2.000 s");
  }
  SECTION("too late") {
    log.at_s(2).ack(a1, 1).at(Duration::ms(3'001)).ack(b1, 2);
    CHECK(answer(log.end_s(10), "acked_within") ==
          "failed: the longest wait was 2.001 s: n2:1 was accepted at 1.000 s, and was answered at 3.001 s; the limit "
          "is 2.000 s");
  }
  SECTION("never") {
    log.at_s(2).ack(a1, 1);
    CHECK(answer(log.end_s(10), "acked_within") ==
          "failed: the longest wait was 9.000 s: n2:1 was accepted at 1.000 s, and had no answer at 10.000 s; the "
          "limit is "
          "2.000 s");
  }
  SECTION("a node that is down or cut off does not wait") {
    log.at_s(2).ack(a1, 1).crash(n2).at_s(8).restart(n2).at_s(9).ack(b1, 2);
    CHECK(answer(log.end_s(10), "acked_within") ==
          "held: the longest wait was 2.000 s, without the time in which its node was stopped or cut off: "
          "n2:1 was accepted at 1.000 s, and was answered at 9.000 s; the limit is 2.000 s");
  }
  SECTION("short pauses do not restart the wait") {
    log.at_s(2).ack(a1, 1);
    for (int second = 2; second < 10; ++second) log.at_s(second).pause(n2).resume(n2);
    CHECK(answer(log.end_s(10), "acked_within").starts_with("failed: the longest wait was 9.000 s"));
  }
}

TEST_CASE("acked_within: an event that a snapshot contains waits until then, since nothing acknowledges it") {
  HandMadeRun log{with_acked_within(Duration::s(2))};
  log.start_all().at_s(1).submit(b1).at_s(2).ack(b1, 1).deliver({n1, n2, n3}, 1, b1).at_s(10).submit(a1);
  SECTION("at a node that was cut off meanwhile") {
    log.fault("isolate", 0, between({n1}, {n2, n3})).at_s(11).deliver({n2, n3}, 2, a1);
    log.at_s(30).heal("isolate", 0).at_s(31).snapshot(n1, 2);
    CHECK(answer(log.end_s(60), "acked_within") ==
          "held: the longest wait was 1.000 s: n2:1 was accepted at 1.000 s, and was answered at 2.000 s; the limit is "
          "2.000 s");
  }
  SECTION("at a node that was well") {
    log.at_s(13).deliver({n2, n3}, 2, a1).snapshot(n1, 2);
    CHECK(answer(log.end_s(60), "acked_within") ==
          "failed: the longest wait was 3.000 s: n1:1 was accepted at 10.000 s, and was answered at 13.000 s; the "
          "limit is 2.000 s");
  }
}

TEST_CASE("acked_within waits for what a link fault has held up, and no longer") {
  sim::Scenario scenario = with_acked_within(Duration::s(2));
  const sim::Target one{{.who = sim::Atom::Who::member, .member = n1}};
  const sim::Target other{{.who = sim::Atom::Who::member, .member = n3}};
  scenario.faults.push_back(
      {.trigger = sim::At{Duration::s(1)}, .action = sim::LinkFault{one, other, {}, true}, .lasts = {}});
  HandMadeRun log{scenario};
  const core::Details ends{.text = "link", .nodes = {n1, n3}};
  log.start_all().at_s(1).put(Kind::fault, core::kNobody, {.more = &ends});
  log.at_s(5).put(Kind::heal, core::kNobody, {.more = &ends});
  log.put(Kind::send, n3, {.peer = n1, .number = 1}).submit(a1);
  log.at_s(20).put(Kind::recv, n1, {.peer = n3, .number = 1});
  const auto [second, verdict] = GENERATE(table<int, std::string>(
      {{21, "held: the longest wait was 1.000 s"}, {23, "failed: the longest wait was 3.000 s"}}));
  log.at_s(second).ack(a1, 1);
  CHECK_THAT(answer(log.end_s(30), "acked_within"), Catch::StartsWith(verdict));
}

TEST_CASE("acked_within fails if no event was accepted where there was a quorum") {
  HandMadeRun log{with_acked_within(Duration::s(2))};
  log.start_all().crash(n1).crash(n3).at_s(1).submit(b1);
  CHECK(answer(log.end_s(10), "acked_within") == "failed: no event was accepted at a member of a well quorum");
}

TEST_CASE("leader_at asks at its times, after everything of that instant") {
  HandMadeRun log{3};
  log.scenario.expect.leader_at = {{Duration::s(2), {Who::member, n3}}, {Duration::s(5), {Who::member, n2}}};
  log.start_all().at_s(2);
  for (const Member node : {n1, n2, n3}) log.believe(node, n3, 1);
  log.at_s(4).crash(n3).believe(n1, n2, 2).believe(n2, n2, 2);
  SECTION("right") {
    log.at_s(6).believe(n1, core::kNobody, 2);
    CHECK(answer(log.end_s(10), "leader_at") ==
          "held: at 2.000 s n3 is followed by all 3 nodes asked; at 5.000 s n2 is followed by all 2 nodes asked");
  }
  SECTION("wrong at one of them") {
    log.at_s(5).believe(n1, core::kNobody, 2);
    CHECK(answer(log.end_s(10), "leader_at") ==
          "failed: at 2.000 s n3 is followed by all 3 nodes asked; at 5.000 s n1 follows nobody, n2 follows n2, "
          "but all should follow n2");
  }
  SECTION("the run may end before") {
    CHECK(answer(log.end_s(4), "leader_at").starts_with("failed: at 2.000 s n3"));
  }
}

TEST_CASE("at_most limits the records of a kind") {
  HandMadeRun log{3};
  log.scenario.expect.at_most = {{Kind::leader, 2}, {Kind::drop, 0}};
  log.start_all().believe(n1, n3, 1).believe(n2, n3, 1);
  CHECK(answer(log.end_s(10), "at_most") == "held: 2 leader, allowed 2; 0 drop, allowed 0");
  log.believe(n3, n3, 1);
  CHECK(answer(log.end_s(10), "at_most") ==
        "failed: 3 leader, allowed 2 (each node records whom it takes for the leader; to count elections, use "
        "`leader_changes`); 0 drop, allowed 0");
}

TEST_CASE("order: where both events are delivered, the first one is first") {
  HandMadeRun log{3};
  log.scenario.expect.order = {0, 1};
  log.scenario.events = {{.name = "x", .from = n1, .at = {}, .after = {}},
                         {.name = "y", .from = n2, .at = {}, .after = {}}};
  log.start_all().submit(a1).submit(b1);
  const std::vector<EventId> planned{a1, b1};
  SECTION("as it should be") {
    log.deliver({n1, n2}, 1, a1).deliver(n1, 2, b1).deliver(n2, 2, b1);
    CHECK(answer(log.end_s(10, {}, planned), "order") == "held: x before y at 2 nodes");
  }
  SECTION("the other way round at one node, which delivers other events than the rest") {
    log.deliver(n1, 1, a1).deliver(n1, 2, b1).deliver(n2, 1, b1).deliver(n2, 2, a1);
    CHECK(answer(log.end_s(10, {}, planned), "order") == "failed: not x before y at n2");
  }
  SECTION("nowhere both") {
    log.deliver(n1, 1, a1).submit(b2);
    CHECK(answer(log.end_s(10, {}, planned), "order") == "failed: no node has delivered both, x before y");
  }
  SECTION("one was never accepted") {
    log.deliver(n1, 1, a1);
    CHECK(answer(log.end_s(10, {}, {a1, {}}), "order").starts_with("failed: no node has delivered both"));
  }
}
