#include <catch2/catch.hpp>

#include "tests/sim/records.hpp"

TEST_CASE("honesty: only a liar may be accused of a lie") {
  records::HandMadeRun run(3);
  const core::Details fault{.text = "liar", .nodes = {1}}, reason{.text = "ANSWER pretends to a higher rank"};
  run.start_all().put(core::Kind::fault, core::kNobody, {.more = &fault});
  run.put(core::Kind::lie, 2, {.peer = 1, .more = &reason});
  CHECK(run.fresh.empty());
  run.put(core::Kind::lie, 2, {.peer = 0, .more = &reason});
  REQUIRE(run.fresh.size() == 1);
  CHECK(run.fresh[0].invariant == "honesty");
  CHECK(run.fresh[0].detail == "n3 refused a message of n1, which is no liar: ANSWER pretends to a higher rank");
}
