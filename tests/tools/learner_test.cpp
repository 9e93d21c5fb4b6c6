// What a campaign learns from its runs, and which scenarios it draws then.
#include "tools/fuzz/learner.hpp"

#include <catch2/catch.hpp>

#include "sim/hunt/swarm.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/scenario/write/scenario_yaml.hpp"

namespace {

// After one round.
tools::Learner taught() {
  tools::Learner learner(nullptr);
  for (std::uint64_t seed = 1; seed <= 30; ++seed) learner.note(tools::run_drawn(learner.draw(seed), seed).value());
  learner.end_round();
  return learner;
}

}  // namespace

TEST_CASE("a run that is struck at a record has all features up to there again, and then goes another way") {
  int changed = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    const tools::FuzzRun before = tools::run_drawn(sim::swarm(seed), seed).value();
    const std::size_t middle = before.first_hits.size() / 2;
    const sim::Scenario struck = sim::strike_at(*before.scenario, before.first_hits.at(middle).place, seed);
    const tools::FuzzRun after = tools::run_drawn(struck, seed).value();
    REQUIRE(after.first_hits.size() > middle);
    for (std::size_t i = 0; i <= middle; ++i) CHECK(after.first_hits[i].feature == before.first_hits[i].feature);
    changed += after.events != before.events ? 1 : 0;
  }
  CHECK(changed >= 15);
}

TEST_CASE("a learner goes back to earlier runs, but only after the round") {
  tools::Learner learner(nullptr);
  const tools::FuzzRun run = tools::run_drawn(sim::swarm(1), 1).value();
  const auto returns = [&] {
    int count = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) count += learner.draw(seed).seed == run.scenario->seed ? 1 : 0;
    return count;
  };
  learner.note(run);
  CHECK(returns() == 0);
  learner.end_round();
  CHECK(returns() == Approx(50).margin(15));
}

TEST_CASE("what a learner draws is the same run when it is written as a file") {
  const tools::Learner learner = taught();
  for (std::uint64_t seed = 100; seed < 300; ++seed) {
    const sim::Scenario drawn = learner.draw(seed);
    const std::string text = tools::scenario_yaml(drawn, "");
    const auto read = sim::decode(text, "");
    INFO(text);
    if (read.index() == 1) FAIL(describe(std::get<1>(read).front(), ""));
    const auto& again = std::get<sim::Scenario>(read);
    if (seed % 4 == 0) CHECK(sim::replay(again, again.seed).digest == sim::replay(drawn, drawn.seed).digest);
  }
}

TEST_CASE("features tell states of the group apart, but not its nodes or its size") {
  using core::Kind;
  const auto after_crash = [](core::Member nodes, core::Member leader, core::Member crashes) {
    tools::Coverage coverage(nodes);
    for (core::Member node = 0; node < nodes; ++node) coverage.on({.kind = Kind::start, .node = node});
    coverage.on({.kind = Kind::role, .role = core::Role::leader, .node = leader});
    coverage.on({.kind = Kind::crash, .node = crashes});
    return coverage.take().back().feature;
  };
  CHECK(after_crash(3, 2, 2) == after_crash(5, 0, 0));
  CHECK(after_crash(3, 2, 2) != after_crash(3, 2, 1));
}
