// What a troubled minority excuses, and what it does not.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

using namespace records;
using Names = std::set<std::string>;
using Status = sim::RuleAccount::Status;

namespace {

constexpr EventId kFirst = EventId::of(n1, 1);

// n3 of three loses most of what it sends, and n2 leads.
void begin_with_lossy_node(HandMadeRun& run, bool as_fault) {
  const sim::Target from{{sim::Atom::Who::member, n3}};
  const sim::Target to{{sim::Atom::Who::all}};
  sim::LinkPatch patch;
  patch.loss_ppm = 900'000;
  if (as_fault)
    run.scenario.faults.push_back({sim::At{}, sim::LinkFault{from, to, patch}, {}});
  else
    run.scenario.links.push_back({from, to, patch, false});
  run.start_all().lead(n2, 1);
  if (as_fault) run.fault("link", 0, {}, {n1, n2, n3});
}

Status status_of(const sim::Judgement& judgement, const std::string& rule) {
  const auto found = std::ranges::find(judgement.rules, rule, &sim::RuleAccount::name);
  REQUIRE(found != judgement.rules.end());
  return found->status();
}

}  // namespace

TEST_CASE("a bad link excuses its node and no other, however it is written") {
  HandMadeRun run{3};
  begin_with_lossy_node(run, GENERATE(false, true));
  SECTION("it need neither lead nor deliver") {
    run.submit(kFirst).deliver({n1, n2}, 1, kFirst).at_s(60);
    CHECK(run.broken().empty());
    CHECK(status_of(run.end_s(60), "bully") == Status::barely_tested);
  }
  SECTION("the others deliver") {
    run.submit(kFirst).deliver(n2, 1, kFirst).at_s(60);
    CHECK(run.broken() == Names{"liveness"});
  }
  SECTION("any of them may lead") {
    run.follow(n2, 1).lead(n1, 2).at_s(60);
    CHECK(run.broken().empty());
  }
  SECTION("if it loses the lead, they have `settle` to replace it") {
    const int gap = GENERATE(14, 16);
    run.follow(n2, 1).lead(n3, 2).at_s(30).follow(n3, 2).at_s(30 + gap).lead(n2, 3).at_s(60);
    CHECK(run.broken().contains("liveness") == (gap > 15));
  }
}

TEST_CASE("of three nodes, one bad link excuses its lower end") {
  HandMadeRun run{3};
  sim::LinkPatch patch;
  patch.loss_ppm = 700'000;
  run.scenario.links.push_back({{{sim::Atom::Who::member, n1}}, {{sim::Atom::Who::member, n3}}, patch, true});
  const Member served = GENERATE(n1, n2);
  constexpr EventId kEvent = EventId::of(n3, 1);
  run.start_all().lead(n3, 1).submit(kEvent).deliver({served, n3}, 1, kEvent).at_s(60);
  CHECK(run.broken().empty() == (served == n2));
}

TEST_CASE("a large event has its time under a leader with thin links, and the usual time under the next") {
  HandMadeRun run{3};
  sim::LinkPatch patch;
  patch.bits_per_second = 500'000;
  run.scenario.links.push_back({{{sim::Atom::Who::member, n3}}, {{sim::Atom::Who::all}}, patch, true});
  run.scenario.events.emplace_back().size = 800'000;
  const int later = GENERATE(4, 20);
  run.start_all().lead(n3, 1).submit(kFirst).at_s(30).follow(n3, 1).lead(n2, 2).at_s(30 + later);
  CHECK(run.broken().contains("liveness") == (later > 10));
}

TEST_CASE("stability: a third term within 16 election timeouts needs a reason") {
  HandMadeRun run{5};
  run.start_all().lead(n5, 1).at_s(20).follow(n5, 1).lead(n5, 2).at_s(30).follow(n5, 2).lead(n5, 3);
  Names expected;
  SECTION("none") {
    run.at_s(99);
    expected = {"stability"};
  }
  SECTION("the window has passed") {
    run.at_s(101);
  }
  SECTION("a fault of a lower node is none") {
    run.crash(n1).at_s(31);
    expected = {"stability"};
  }
  SECTION("a fault of the leader is one") {
    run.pause(n5).resume(n5).at_s(31);
  }
  CHECK(run.follow(n5, 3).lead(n5, 4).broken() == expected);
}

TEST_CASE("stability: if each term's leader is higher than the last, the violation names that limit") {
  const Member last = GENERATE(n3, n4, n5);
  HandMadeRun run{5};
  run.start_all().lead(n5, 1).at_s(20).follow(n5, 1).lead(n3, 2).at_s(21).follow(n3, 2).lead(n4, 3);
  const std::vector<sim::Violation> violations = run.at_s(22).follow(n4, 3).lead(last, 4).end_s(22).violations;
  const auto found = std::ranges::find(violations, "stability", &sim::Violation::invariant);
  REQUIRE(found != violations.end());
  CHECK(found->detail.ends_with("a lower node may lead first") == (last == n5));
}

TEST_CASE("stability: terms count although a message from before the end of a link fault is still on its way") {
  const bool has_arrived = GENERATE(false, true);
  HandMadeRun run{3};
  run.scenario.faults.push_back({sim::At{}, sim::LinkFault{}, {}});
  run.start_all().lead(n3, 1).at_s(1).fault("link", 0, {}, {n1, n3}).at_s(2).heal("link", 0, {}, {n1, n3});
  run.put(Kind::send, n3, {.peer = n1, .number = 1});
  if (has_arrived) run.put(Kind::recv, n1, {.peer = n3, .number = 1});
  for (core::Epoch epoch = 2; epoch <= 4; ++epoch)
    run.at_s(10 * static_cast<std::int64_t>(epoch)).follow(n3, epoch - 1).lead(n3, epoch);
  CHECK(run.broken().contains("stability"));
}

TEST_CASE("a rule that has judged less than a tenth is barely tested") {
  const std::string rule = GENERATE("liveness", "stability");
  const auto status_after = [&](int seconds) {
    return status_of(HandMadeRun{3}.start_all().lead(n3, 1).end_s(seconds), rule);
  };
  CHECK(status_after(15) == Status::untested);
  CHECK(status_after(16) == Status::barely_tested);
  CHECK(status_after(17) == Status::held);
  sim::RuleAccount cases{"no-recovery", 1};
  cases.skipped.add(sim::Exemption::bad_link, 9);
  CHECK(cases.status() == Status::held);
  cases.skipped.add(sim::Exemption::bad_link);
  CHECK(cases.status() == Status::barely_tested);
}

TEST_CASE("`delivered: all` asks for an event of a dead node only if somebody has delivered it") {
  constexpr EventId kOther = EventId::of(n2, 1);
  const bool delivered = GENERATE(false, true);
  HandMadeRun run{3};
  run.scenario.expect.delivered_all = true;
  run.start_all().lead(n3, 1).submit(kFirst).submit(kOther).deliver({n1, n2, n3}, 1, kOther);
  if (delivered) run.deliver(n1, 2, kFirst);
  CHECK(status_of(run.crash(n1).end_s(30), "expect delivered") == (delivered ? Status::failed : Status::held));
}
