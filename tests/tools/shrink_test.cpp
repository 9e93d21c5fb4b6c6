// The real laboratory and the real command: failures of a group without a quorum become small files that still fail.
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/json/json.hpp"
#include "sim/scenario/decode.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"
#include "tools/search/fuzz/regress_file.hpp"
#include "tools/search/fuzz/shrink_failure.hpp"

using tests::has;

namespace {

namespace fs = std::filesystem;

// Two sides of a partition go on alone, in a group of five with chains of events and losses.
sim::Scenario split_brain(const std::string& network = "{latency: 1ms..10ms, loss: 1%}") {
  const auto decoded = sim::decode(
      "version: 1\nname: split\nseed: 5\nduration: 40s\nnodes: 5\ngroup: {quorum: none}\n"
      "network: {default: " +
          network +
          "}\n"
          "workload: [{submit: 4/s, start: 2s, stop: 25s, chain: 3}]\n"
          "faults:\n  - {at: 7s, crash: random, for: 2s}\n  - {at: 12s, partition: [[n1, n2], [n3, n4, n5]], for: 9s}\n"
          "  - {every: 6s, pause: lowest, for: 300ms}\n",
      "split.yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  return std::get<sim::Scenario>(decoded);
}

struct Folder : tests::Folder {
  Folder() : tests::Folder("shrink_test") {}
};

}  // namespace

TEST_CASE("a failure shrinks to what it needs, and the same in any number of threads") {
  const sim::Scenario given = split_brain();
  const auto one = tools::shrink_failure({&given, 5, 1});
  const auto three = tools::shrink_failure({&given, 5, 3});
  REQUIRE(one);
  REQUIRE(three);
  CHECK(one->after.signature == one->before.signature);
  CHECK(one->shrunk.one_minimal);
  const sim::Size size = sim::size_of(one->shrunk.scenario);
  CHECK(size.nodes == 2);
  CHECK(size.faults + size.sends <= 3);
  CHECK(size.fates == 0);
  CHECK(tools::scenario_yaml(one->shrunk.scenario) == tools::scenario_yaml(three->shrunk.scenario));
  CHECK(one->shrunk.tried == three->shrunk.tried);
  for (std::size_t part = 0; part < sim::removable_parts(one->shrunk.scenario); ++part) {
    const std::optional<sim::Scenario> less = sim::one_less(one->shrunk.scenario, part);
    const auto failure = less ? sim::try_out(*less, less->seed) : std::nullopt;
    CHECK((!failure || failure->signature != one->before.signature));
  }
}

TEST_CASE("the shrunk scenario fails for the reason of the given one, not because it is too short for anything") {
  struct Kind {
    const char* group;
    const char* faults;
    const char* expect;
    const char* signature;
    const char* detail;  // a part of it
  };
  const Kind kind = GENERATE(values<Kind>({
      // Two sides go on alone.
      {"{quorum: none}", "{at: 10s, partition: [[n1, n2], [n3, n4, n5]], for: 8s}", "{}", "prefix_agreement",
       "delivers"},
      {"{quorum: none}", "{at: 10s, partition: [[n1, n2], [n3, n4, n5]], for: 8s}",
       "{invariants: [durability], tolerated: []}", "durability", ""},
      // n5 does not come back, so n4 leads.
      {"{}", "{at: 10s, crash: n5}, {at: 20s, pause: n1, for: 2s}", "{final_leader: n5}", "expect final_leader",
       "follows n"},
      {"{}", "{at: 10s, crash: n5}, {at: 20s, pause: n1, for: 2s}", "{leader_at: {30s: n5}}", "expect leader_at",
       "follows n"},
      // The others must detect that n5 is gone.
      {"{}", "{at: 10s, isolate: n5, for: 9s}, {at: 25s, crash: n1, for: 1s}", "{leader_within: 1100ms}",
       "expect leader_within", "the longest time"},
      {"{}", "{at: 10s, isolate: n5, for: 9s}, {at: 25s, crash: n1, for: 1s}", "{acked_within: 1500ms}",
       "expect acked_within", "the longest wait"},
      // n2 is cut off until the end.
      {"{}", "{at: 12s, isolate: n2}, {at: 20s, pause: n1, for: 2s}", "{delivered: all}", "expect delivered", "lacks"},
      // n3 misses its turns.
      {"{}", "{at: 12s, crash: n3}, {at: 20s, pause: n1, for: 10ms}", "{at_least: {ack: 60}}", "expect at_least",
       "ack"},
  }));
  CAPTURE(kind.signature, kind.faults);
  const auto decoded = sim::decode("version: 1\nduration: 40s\nnodes: 5\ngroup: " + std::string{kind.group} +
                                       "\nworkload: [{submit: 3/s, clients: 0, start: 3s, stop: 25s}]\nfaults: [" +
                                       kind.faults + "]\nexpect: " + kind.expect + "\n",
                                   "given.yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(decoded));
  const auto result = tools::shrink_failure({.scenario = &std::get<sim::Scenario>(decoded), .seed = 3, .threads = 2});
  REQUIRE(result);
  CAPTURE(result->before.detail, result->after.detail, tools::scenario_yaml(result->shrunk.scenario));
  CHECK(result->before.signature == kind.signature);
  CHECK(is_same(result->before, result->after));
  CHECK(has(result->after.detail, kind.detail));
  CHECK(result->shrunk.scenario.faults.size() == 1);
  const sim::Scenario calm = sim::without_trouble(result->shrunk.scenario);
  const auto without = sim::try_out(calm, calm.seed);
  CHECK((!without || without->signature != kind.signature));
}

TEST_CASE("when the time is up, the smallest scenario so far is the result") {
  const sim::Scenario given = split_brain();
  const auto result = tools::shrink_failure(
      {.scenario = &given, .seed = 5, .threads = 1, .progress = false, .time = core::Duration::ms(1)});
  REQUIRE(result);
  CHECK_FALSE(result->shrunk.one_minimal);
  CHECK(is_same(result->before, result->after));
}

TEST_CASE("what passes is not shrunk") {
  sim::Scenario given = split_brain();
  given.group.quorum = core::Quorum::majority;
  CHECK_FALSE(tools::shrink_failure({&given, 5, 1}));
}

TEST_CASE("an expectation that is not held is a failure to shrink as well") {
  sim::Scenario given = split_brain();
  given.group.quorum = core::Quorum::majority;
  given.expect.at_least = {{core::Kind::snapshot, 1}};
  const auto result = tools::shrink_failure({&given, 5, 1});
  REQUIRE(result);
  CHECK(result->after.signature == result->before.signature);
  CHECK(sim::size_of(result->shrunk.scenario).nodes == 1);
  CHECK(result->shrunk.scenario.expect.at_least.size() == 1);
}

TEST_CASE("the command writes a file that fails, says so, and replaces none that was not named") {
  const Folder folder;
  folder.write("split.yaml", tools::scenario_yaml(split_brain()));
  CHECK(folder.call("shrink split.yaml -j 1") == 1);
  CHECK(has(folder.read("out"), "split fails by "));
  CHECK(has(folder.read("out"), "1-minimal"));
  CHECK(folder.read("err").empty());
  const std::string file = folder.read("split-min.yaml");
  CHECK(has(file, "# Fails by "));
  CHECK_FALSE(has(file, "invariants:"));
  CHECK(folder.call("run split-min.yaml") == 1);

  folder.write("split-min.yaml", file + "# my notes\n");
  CHECK(folder.call("shrink split.yaml") == 1);
  CHECK(has(folder.read("out"), "run split-min-2.yaml"));
  CHECK(folder.read("split-min.yaml") == file + "# my notes\n");
  CHECK(folder.call("shrink split.yaml -o split.yaml") == 2);
  CHECK(folder.call("shrink split.yaml -o split-min.yaml -j 2") == 1);
  CHECK(folder.read("split-min.yaml") == file);
}

TEST_CASE("the command as JSON, and a scenario that passes") {
  const Folder folder;
  folder.write("split.yaml", tools::scenario_yaml(split_brain()));
  CHECK(folder.call("shrink split.yaml --json -o small.yaml") == 1);
  const auto document = core::Json::parse(folder.read("out"));
  CHECK(document["fails"] == true);
  CHECK(document["one_minimal"] == true);
  CHECK(document["from"]["nodes"] == 5);
  CHECK(document["to"]["nodes"] == 2);
  CHECK(document["out"] == "small.yaml");

  folder.write("good.yaml", "version: 1\nname: good\nduration: 20s\nnodes: 3\n");
  CHECK(folder.call("shrink good.yaml") == 0);
  CHECK(has(folder.read("out"), "good passes with seed 1"));
  CHECK_FALSE(fs::exists(folder.path / "good-min.yaml"));
}

TEST_CASE("a fault that strikes nobody is a mistake in the file, and not shrunk") {
  const Folder folder;
  folder.write("missed.yaml", "version: 1\nduration: 9s\nnodes: 3\nfaults: [{at: 5s, restart: n1}]\n");
  CHECK(folder.call("shrink missed.yaml") == 2);
  CHECK(has(folder.read("err"), "missed.yaml:4: restart at 5s found no target"));
  CHECK_FALSE(fs::exists(folder.path / "missed-min.yaml"));
}

TEST_CASE("Ctrl-C ends the search for a smaller one") {
  const Folder folder;
  folder.write("large.yaml",
               "version: 1\nname: large\nduration: 80s\nnodes: 9\ngroup: {quorum: none}\n"
               "workload: [{submit: 50/s}]\nfaults: [{at: 50s, partition: [[n1, n2, n3, n4], [n5, n6, n7, n8, n9]], "
               "for: 20s}]\n");
  REQUIRE(folder.call("shrink large.yaml -o small.yaml -j 1", tests::kInterrupted) == 130);
  CHECK(has(folder.read("small.yaml"), "# Fails by "));
}
