// When loads end that have no `stop`.
#include <catch2/catch.hpp>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/json/scenario_json.hpp"
#include "sim/scenario/units.hpp"

namespace {

std::vector<sim::Scenario> loaded_variants(const std::string& text, const std::vector<std::string>& overrides = {}) {
  return std::get<0>(sim::decode_all(text + "\nversion: 1\nnodes: 3\n", "f", {.overrides = overrides}));
}

// Of each variant, with blanks between them.
std::string load_ends(const std::string& text, const std::vector<std::string>& overrides = {}) {
  std::string ends;
  for (const sim::Scenario& one : loaded_variants(text, overrides)) {
    const sim::Duration stop = one.test ? one.test->stop : one.dispatch ? one.dispatch->stop : one.workload.at(0).stop;
    ends += (ends.empty() ? "" : " ") + sim::show(stop);
  }
  return ends;
}

}  // namespace

TEST_CASE("a load without stop outlasts the last fault") {
  const std::string load = GENERATE("workload: [{submit: 10/s}]\n", "workload: [{dispatch: {cars: 2}}]\n");
  const auto [rest, end] = GENERATE(table<std::string, std::string>({
      {"", "45s"},
      {"timing: {election_timeout: 10s}", "45s"},
      {"expect: {settle: 30s}", "45s"},
      {"duration: 4s", "4s"},
      {"faults: [{at: 10s, crash: n1, for: 5s}]", "45s"},
      {"faults: [{at: 50s, crash: n1}]", "55s"},
      {"faults: [{at: 40s, crash: n1, for: 8s}, {at: 5s, pause: n2, for: 1s}]", "53s"},
      {"faults: [{at: 10s, crash: n1}, {at: 48s, restart: n1}]", "53s"},
      {"faults: [{at: 58s, crash: n1}]", "60s"},
      {"faults: [{every: 10s, until: 52s, crash: n1, for: 2s}]", "57s"},
      {"faults: [{every: 20s, crash: n1, for: 2s}]", "60s"},
      {"faults: [{at: 35s, rolling_restart: all, for: 1s, wait: 5s}]", "53s"},
      {"faults: [{when: {kind: order, nth: 500}, crash: leader}]", "60s"},
  }));
  CAPTURE(load, rest);
  CHECK(load_ends(load + rest) == end);
}

TEST_CASE("a load without stop outlasts its start, a join and its own interval") {
  CHECK(load_ends("workload: [{submit: 10/s, start: 50s}]") == "55s");
  CHECK(load_ends("workload: [{submit: 10/s}, {join: n3, at: 50s}]") == "55s");
  CHECK(load_ends("workload: [{submit: 1/8s}]\nfaults: [{at: 50s, crash: n1}]") == "58s");
  CHECK(load_ends("workload: [{submit: 10/s, stop: 20s}]\nfaults: [{at: 50s, crash: n1}]") == "20s");
}

TEST_CASE("an expectation on waits meets a late fault") {
  const std::string text =
      "duration: 30s\nworkload: [{submit: 10/s, start: 2s}]\nexpect: {acked_within: 1s}\n"
      "faults: [{at: 5s, crash: n1, for: 1s}";
  CHECK(sim::replay(loaded_variants(text + "]").at(0), 1).judgement.passed);
  CHECK_FALSE(sim::replay(loaded_variants(text + ", {at: 20s, power_off: leader}]").at(0), 1).judgement.passed);
}

TEST_CASE("all variants of a matrix get the same load") {
  const std::string fault = "faults: [{at: 10s, crash: n1, for: 2s}]\n";
  const std::string built_in = "workload: [{submit: 10/s}]\n" + fault;
  const std::string tested = "program: x\nworkload: [{test: broadcast}]\n" + fault;
  const std::string times = "matrix: {faults.0.at: [10s, 48s]}";
  CHECK(load_ends(built_in + "matrix: {timing.election_timeout: [2s, 5s, 10s]}") == "45s 45s 45s");
  CHECK(load_ends(built_in + times) == "55s 55s");
  CHECK(load_ends(tested + times) == "50s 50s");
  CHECK(load_ends(tested + "matrix: {expect.settle: [6s, 30s]}") == "30s 30s");

  SECTION("also the one that --set chooses, as in the command that repeats it") {
    CHECK(load_ends(built_in + times, {"faults.0.at=10s"}) == "55s");
    CHECK(load_ends(tested + times, {"faults.0.at=10s"}) == "50s");
    CHECK(load_ends(built_in + times, {"faults.0.at=11s"}) == "45s");
  }
  SECTION("but a longer run has a longer load") {
    CHECK(load_ends(built_in + "matrix: {duration: [40s, 60s]}") == "25s 45s");
  }
}

TEST_CASE("a saved failure keeps its load") {
  const std::string text = "duration: 30s\nworkload: [{submit: 10/s}]\nfaults: [{at: 20s, crash: n1}]\n";
  CHECK(load_ends("# Fails by fifo: x\n" + text) == "15s");
  CHECK(load_ends("# Fails by fifo: x\n" + text + "expect: {settle: 6s}") == "24s");
  for (const std::string comment : {"", "# Fails by fifo: x\n"}) {
    const sim::Scenario scenario = loaded_variants(comment + text).at(0);
    CHECK(tools::scenario_json_without_defaults(scenario)["workload"][0]["stop"] ==
          sim::show(scenario.workload.at(0).stop));
  }
}
