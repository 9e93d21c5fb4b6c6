// `program: built-in` plays a file that was written for a user's program.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "tests/sim/decode_support.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace {

sim::Outcome play(const std::string& keys, const std::string& program, std::uint64_t seed = 1) {
  std::vector scenarios{decode_support::good("version: 1\nduration: 50s\nnodes: 3\n" + keys)};
  tools::attach_programs(scenarios, program, {});
  return sim::replay(scenarios.front(), seed, {});
}

}  // namespace

TEST_CASE("the built-in nodes pass the tests of programs, also with faults that aim at the leader") {
  const std::string test = GENERATE("total-order", "lin-kv");
  const std::uint64_t seed = GENERATE(1U, 2U, 3U);
  const sim::Outcome outcome =
      play("program: built-in\ndisk: {latency: 2ms}\nworkload: [{test: " + test + ", rate: 20/s}]\n" +
               "faults: [{at: 5s, isolate: leader, for: 5s}, {at: 14s, power_off: all, for: 1s},\n"
               "         {at: 22s, terminate: leader, for: 3s}]\nexpect: {final_leader: n3}",
           "", seed);
  CHECK(outcome.judgement.passed);
  CHECK(outcome.judgement.leader_changes >= 3);
  CHECK(outcome.count(core::Kind::answer) > 200);
}

TEST_CASE("without a quorum, the built-in nodes fail such a test") {
  const sim::Outcome outcome = play(
      "program: python3 mine.py\ngroup: {quorum: none}\nworkload: [{test: lin-kv, rate: 30/s}]\n"
      "faults: [{at: 5s, isolate: n3, for: 15s}]",
      "built-in");
  CHECK_FALSE(outcome.judgement.passed);
}

TEST_CASE("what only a program can play is refused by name") {
  CHECK_THROWS_WITH(play("workload: [{test: broadcast}]", "built-in"),
                    Catch::Contains("play the tests total-order and lin-kv, not broadcast"));
  CHECK_THROWS_WITH(play("workload: [{test: lin-kv}]\nnetwork: {links: [{type: vote, loss: 5%}]}", "built-in"),
                    Catch::Contains("send no message of the type 'vote'"));
}
