// The judge's deadlines follow the timers of a scenario.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tests/sim/decode_support.hpp"

namespace {

using core::Duration;

sim::Scenario under_load(const std::string& rest) {
  return decode_support::good("version: 1\nnodes: 3\nworkload: [{submit: 10/s}]\n" + rest);
}

sim::Judgement judge(const std::string& rest) {
  return sim::replay(under_load(rest), 1, {}).judgement;
}

}  // namespace

TEST_CASE("an election may take longer than three election timeouts") {
  const std::string judged = "\nexpect: {invariants: [liveness, bully, progress]}";
  CHECK(judge("timing: {election_timeout: 300ms}" + judged).passed);
  CHECK(judge("timing: {detector: fixed, fixed_timeout: 15s}\nfaults: [{at: 10s, power_off: leader}]" + judged).passed);
}

TEST_CASE("a short run that asks for liveness still has a settled period") {
  CHECK(judge("duration: 8s\ntiming: {election_timeout: 1s}\nexpect: {invariants: [liveness]}").passed);
}

TEST_CASE("neither timers nor settle move the end of a load, also in a written file") {
  for (const char* expect : {"", "expect: {settle: 15s}"}) {
    const sim::Scenario read = under_load(std::string{"timing: {election_timeout: 1s}\n"} + expect);
    for (const sim::Scenario& scenario : {read, decode_support::good(tools::scenario_yaml(read, ""))}) {
      CHECK(scenario.expect.settle == Duration::s(15));
      CHECK(scenario.workload.front().stop == Duration::s(45));
    }
  }
}

TEST_CASE("a lossy leader extends a deadline only until it must be replaced") {
  const sim::Judgement judgement = judge("faults: [{at: 10s, link: {from: n3, to: all, both: true, loss: 50%}}]");
  CHECK(judgement.passed);
  const auto progress = std::ranges::find(judgement.judged, "progress", &sim::JudgedTime::invariant);
  REQUIRE(progress != judgement.judged.end());
  CHECK(progress->longest_allowed < Duration::s(40));
}
