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
  run.at_s(3)
      .put(core::Kind::restart, 0, {.number = 2})
      .deliver_voters({3}, 2, core::EventId::made_in(1, 2), "0 1 2 3");
  CHECK_FALSE(may_leave(0));
}
