#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

TEST_CASE("membership: a member leaves only if it was asked to, and only once for each request") {
  records::HandMadeRun run(4);
  run.scenario.membership = {{sim::MembershipChange::Kind::leave, {{.member = 0}}, core::Duration::s(2)}};
  const auto may_leave = [&](core::Member member) {
    run.fresh.clear();
    run.put(core::Kind::leave, member, {});
    return std::ranges::count(run.fresh, "membership", &sim::Violation::invariant) == 0;
  };
  run.start_all();
  CHECK_FALSE(may_leave(0));
  run.at_s(2);
  CHECK(may_leave(0));
  CHECK_FALSE(may_leave(1));
  const core::Details removal{.text = "remove", .nodes = {1}};
  run.put(core::Kind::fault, core::kNobody, {.more = &removal});
  CHECK(may_leave(1));
  run.deliver_voters({3}, 1, core::EventId::made_in(1, 1), "1 2 3").put(core::Kind::crash, 0, {});
  // As a follower it asks for no vote: that one answers a JOIN from before the crash.
  const core::Role role = GENERATE(core::Role::learner, core::Role::follower);
  run.at_s(3)
      .put(core::Kind::restart, 0, {.number = 2})
      .role(0, role, 1)
      .deliver_voters({3}, 2, core::EventId::made_in(1, 2), "0 1 2 3");
  CHECK(may_leave(0) == (role == core::Role::follower));
}

TEST_CASE("membership: a requested change completes, if the others can do without the member") {
  using namespace records;
  HandMadeRun run(3);
  run.scenario.membership = {{sim::MembershipChange::Kind::leave, {{.member = n1}}, {}}};
  const auto is_late = [&] { return run.lead(n3, 1).at_s(30).broken().contains("membership"); };
  SECTION("a join") {
    run.scenario.group.members[n1].founder = false;
    run.start_all();
    CHECK(is_late());
  }
  SECTION("a removal") {
    run.start_all().crash(n1).fault("remove", 0, {}, {n1});
    CHECK(is_late());
  }
  SECTION("a leave") {
    run.start_all().leave(n1);
    CHECK(is_late());
  }
  SECTION("a leave that completes") {
    run.start_all().leave(n1).deliver_voters({n1, n2, n3}, 1, EventId::made_in(1, 1), "1 2").left(n1);
    CHECK_FALSE(is_late());
  }
  SECTION("a leave of a member that the quorum needs") {
    run.start_all().crash(n2).leave(n1);
    CHECK_FALSE(is_late());
  }
}

TEST_CASE("membership: the verdict accounts for it if a fault removes a member") {
  records::HandMadeRun run{3};
  const bool removes = GENERATE(false, true);
  if (removes) run.scenario.faults.push_back({sim::At{}, sim::Remove{{{.member = 0}}}, {}});
  const sim::Judgement judgement = run.start_all().end_s(1);
  CHECK(std::ranges::count(judgement.rules, "membership", &sim::RuleAccount::name) == (removes ? 1 : 0));
}
