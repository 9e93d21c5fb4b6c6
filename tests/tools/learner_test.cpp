// What a campaign learns from its runs, and which scenarios it draws then.
#include "tools/search/fuzz/learner.hpp"

#include <catch2/catch.hpp>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/random/swarm.hpp"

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
    const tools::FuzzRun before = tools::run_drawn({sim::swarm(seed)}, seed).value();
    const std::size_t middle = before.first_hits.size() / 2;
    const sim::Scenario struck = sim::strike_at(*before.scenario, before.first_hits.at(middle).place, seed);
    const tools::FuzzRun after = tools::run_drawn({struck}, seed).value();
    REQUIRE(after.first_hits.size() > middle);
    for (std::size_t i = 0; i <= middle; ++i) CHECK(after.first_hits[i].feature == before.first_hits[i].feature);
    changed += after.events != before.events ? 1 : 0;
  }
  CHECK(changed >= 15);
}

TEST_CASE("a learner goes back to earlier runs, but only after the round") {
  tools::Learner learner(nullptr);
  const tools::FuzzRun run = tools::run_drawn({sim::swarm(1)}, 1).value();
  const auto returns = [&] {
    int count = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed)
      count += learner.draw(seed).scenario.seed == run.scenario->seed ? 1 : 0;
    return count;
  };
  learner.note(run);
  CHECK(returns() == 0);
  learner.end_round();
  CHECK(returns() == Approx(50).margin(15));
}

TEST_CASE("a learner begins with small runs that end early; later some are large, and some whole") {
  const auto count = [](const tools::Learner& learner) {
    std::pair<int, int> large_and_whole;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
      const tools::Drawn drawn = learner.draw(seed);
      large_and_whole.first += drawn.scenario.group.size() > 5 ? 1 : 0;
      large_and_whole.second += drawn.ends_at_rest_from >= drawn.scenario.duration ? 1 : 0;
    }
    return large_and_whole;
  };
  CHECK(count(tools::Learner(nullptr)) == std::pair{0, 0});
  const auto [large, whole] = count(taught());
  CHECK((large > 0 && large < 20));
  CHECK((whole > 10 && whole < 40));
}

TEST_CASE("what is judged at the end of a run that ended early is judged again at its real end") {
  const auto read = sim::decode(
      "version: 1\nduration: 20s\nnodes: 3\nworkload: [{submit: 1/s, stop: 15s}]\n"
      "expect: {at_least: {submit: 10}}\n",
      "");
  const auto& scenario = std::get<sim::Scenario>(read);
  sim::Outcome outcome;
  REQUIRE(sim::try_out(scenario, 1, &outcome, {}, {.ends_at_rest_from = core::Duration::s(3)}));
  CHECK_FALSE(tools::run_drawn({scenario, core::Duration::s(3)}, 1).value().failure);
}

TEST_CASE("what a learner draws is the same run when it is written as a file") {
  const tools::Learner learner = taught();
  for (std::uint64_t seed = 100; seed < 300; ++seed) {
    const sim::Scenario drawn = learner.draw(seed).scenario;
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
