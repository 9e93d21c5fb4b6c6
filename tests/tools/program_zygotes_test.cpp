// Runs with zygotes equal those with fresh starts. ZYGOTE_SEEDS=50 compares more of them.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <set>

#include "sim/scenario/test_scenario.hpp"
#include "sim/search/search.hpp"
#include "sim/world/replay.hpp"
#include "tests/tools/programs.hpp"
#include "tools/base/in_order.hpp"
#include "tools/maelstrom/test_programs.hpp"

namespace {

void compare_starts(const std::string& program, const std::string& test, const sim::FaultKinds& kinds) {
  sim::TestLoad load;
  load.test = test;
  load.program = {program};
  std::vector<sim::Scenario> given{sim::test_scenario(sim::numbered_from_zero(3), load)};
  tools::attach_programs(given);
  const sim::ProgramSearch search{.given = given.front(), .kinds = kinds};
  const char* const asked = std::getenv("ZYGOTE_SEEDS");
  const std::size_t seeds = asked != nullptr ? std::stoul(asked) : 2;

  std::set<std::string> digests;
  tools::Work<std::pair<sim::Outcome, sim::Outcome>> work;
  work.job = [&](std::size_t index) {
    const sim::Scenario drawn = draw_run(search, index + 1);
    replay(drawn, drawn.seed, {}, nullptr, {.shared_starts = true});  // a restart gets a zygote when it recurs
    return std::pair{replay(drawn, drawn.seed), replay(drawn, drawn.seed, {}, nullptr, {.shared_starts = true})};
  };
  work.use = [&](const auto& both) {
    CHECK(both.first.digest.hex() == both.second.digest.hex());
    CHECK((both.first.programs.printed == both.second.programs.printed));
    digests.insert(both.first.digest.hex());
    return true;
  };
  tools::in_order(seeds, 2, work);
  CHECK(digests.size() == seeds);
}

TEST_CASE("zygotes change no run of Python, with and without a simulated disk", "[programs]") {
  if (!tests::can_run("python3")) return;
  using enum sim::FaultKind;
  compare_starts("python3 '" SOURCE_DIR "/scenarios/programs/raft.py'", "lin-kv", {partition, clock, crash});
  compare_starts("python3 '" SOURCE_DIR "/scenarios/programs/quorum.py'", "total-order", {pause, power_off});
}

TEST_CASE("zygotes change no run of Node.js, which starts threads early", "[programs]") {
  if (!tests::can_run("node")) return;
  compare_starts("node '" SOURCE_DIR "/scenarios/programs/counter.js'", "g-counter", {sim::FaultKind::partition});
}

}  // namespace
