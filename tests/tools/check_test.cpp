// The real command: a group is explored, and what breaks becomes a file that breaks again.
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/json/json.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/text.hpp"
#include "tools/search/check/check_plan.hpp"
#include "tools/search/check/check_report.hpp"

using tests::has;

namespace {

namespace fs = std::filesystem;

struct Folder : tests::Folder {
  Folder() : tests::Folder("check_test") {}
  [[nodiscard]] core::Json json() const { return core::Json::parse(read("out")); }
};

const std::string kNothing = "--crashes 0 --losses 0 --suspicions 0 ";
const std::string kSplits = "check alone.yaml --crashes 0 --losses 0 --suspicions 3 --submits 2 ";

}  // namespace

TEST_CASE("what a bound allows is explored, and the verdict says so") {
  const Folder folder;
  REQUIRE(folder.call("check " + kNothing + "--submits 1 --epochs 1") == 0);
  CHECK(folder.read("out").starts_with("exhausted: "));
  CHECK(has(folder.read("out"),
            "  group     3 nodes, epochs up to 1\n  up to     0 crashes, 1 submission\n"
            "  when      only while the group is at rest\n"));
  const std::string text = folder.read("out");
  REQUIRE(folder.call("check " + kNothing + "--submits 1 --epochs 1 -j 3") == 0);
  CHECK(folder.read("out") == text);
  CHECK(has(folder.read("err"), " states, "));
  REQUIRE(folder.call("check " + kNothing + "--shard 2/3") == 0);
  CHECK(has(folder.read("out"), "this is shard 2 of 3; the others explore the rest"));
  CHECK(folder.call("check --shard 4/3") == 2);
  REQUIRE(folder.call("check " + kNothing + "--submits 0 --leaves 1 --json") == 0);
  CHECK(folder.json()["verdict"] == "exhausted");
  CHECK(folder.json()["within"]["leaves"] == 1);
  CHECK(folder.json()["states"] > 20);  // without it there is one
}

TEST_CASE("stages go from few events to many, through all scopes") {
  using Stages = std::vector<tools::Stage>;
  CHECK(tools::stages_of(tools::default_scopes()) ==
        Stages{{0, 1}, {1, 1}, {2, 1}, {0, 2}, {1, 2}, {2, 2}, {0, 3}, {1, 3}, {2, 3}, {0, 4}, {0, 6}});
  const auto alone = [](const sim::Bounds& bounds) { return tools::stages_of({{tools::Scope{{}, bounds}}}); };
  CHECK(alone({.together = 5}) == Stages{{0, 1}, {0, 2}, {0, 3}, {0, 4}, {0, 5}});
  CHECK(alone({.together = 0}) == Stages{{0, 0}});
  CHECK(alone({.crashes = 0, .losses = 0, .suspicions = 0, .submits = 1, .together = 9}) == Stages{{0, 1}});
}

TEST_CASE("without bounds, check also has four nodes and every kind of fault") {
  const Folder folder;
  REQUIRE(folder.call("check --max-states 2000 --json") == 0);
  const core::Json others = folder.json()["other_searches"];
  REQUIRE(others.size() == 2);
  for (const core::Json& other : others) {
    CHECK(other["verdict"] == "exhausted");
    CHECK(other["within"]["together"] == 1);  // it claims no more than it has searched
    for (const char* kind : {"duplicates", "hangs", "leaves", "late"}) CHECK(other["within"][kind] == 1);
  }
  CHECK(others[0]["nodes"] == 3);
  CHECK(others[1]["nodes"] == 4);
  REQUIRE(folder.call("check --nodes 4 --duplicates 1 --hangs 1 --leaves 1 --replace --late 1 --together 1 --json") ==
          0);
  CHECK(folder.json()["other_searches"].empty());
  CHECK(folder.json()["states"] == others[1]["states"]);
  REQUIRE(folder.call("check --together 2") == 0);
  CHECK(has(folder.read("out"), "2 submissions\n  when      at most 2 of these in a run, "));
  CHECK(has(folder.read("err"), "2 of 6 events"));
  CHECK_FALSE(has(folder.read("err"), "3 of 6 events"));
  folder.write("two.yaml", "version: 1\nnodes: 2\n");
  CHECK(folder.call("check two.yaml --nodes 3") == 2);
  CHECK(folder.call("check --nodes 5") == 2);
}

TEST_CASE("the verdict is not `exhausted` if an earlier search was cut off by the depth") {
  using Ended = tools::CheckReport::Ended;
  const sim::Scenario three = tools::group_of_size(3), four = tools::group_of_size(4);
  const std::vector<tools::CheckReport> reports{{&three, {}, {}, 6, Ended::exhausted},
                                                {&four, {}, {}, 3, Ended::depth}};
  const auto json = tools::check_json(reports, "");
  CHECK(json["verdict"] == "not exhausted");
  CHECK(json["nodes"] == 4);
  CHECK(json["other_searches"].at(0)["verdict"] == "exhausted");
}

TEST_CASE("a search is exhausted only if each of its shards is") {
  const Folder folder;
  const auto shard = [&](const std::string& file, const std::string& command) {
    const int code = folder.call(command + " --json");
    folder.write(file, folder.read("out"));
    return code;
  };
  REQUIRE(shard("1.json", "check --together 2 --shard 1/2") == 0);
  REQUIRE(shard("2.json", "check --together 2 --shard 2/2 -j 1") == 0);
  REQUIRE(folder.call("check --merge 2.json 1.json") == 0);
  CHECK(folder.read("out") == "exhausted: 2 of 2 shards have explored their part without a violation\n");

  const auto refusal = [&](const std::string& words) {
    return folder.call("check --merge " + words) == 2 ? folder.read("err") : "";
  };
  CHECK(has(refusal("2.json"), "shards are missing; run `bellwether check --shard I/N`"));
  CHECK(refusal("2.json").ends_with("\n  1/2\n"));
  CHECK(has(refusal("1.json 1.json"), "is the same shard as 1.json"));
  CHECK(has(refusal("1.json 3.json"), "3.json: cannot be read"));
  CHECK(has(refusal("1.json 2.json --losses 0"), "takes no other flag"));
  folder.write("killed.json", "");
  CHECK(has(refusal("1.json killed.json"), "killed.json: is not what `check --json` prints"));
  core::Json none = core::Json::parse(folder.read("1.json"));
  none["shard"]["count"] = 0;
  folder.write("none.json", none.dump());
  CHECK(has(refusal("none.json"), "none.json: is not what `check --json` prints"));
  folder.write("alone.yaml", "version: 1\nnodes: 3\ngroup: {quorum: none}\n");
  for (const std::string other :
       {"--together 1 --shard 2/2", "--together 2 --shard 2/3", "--together 2 --anytime --max-states 9 --shard 2/2",
        "alone.yaml --together 2 --shard 2/2"}) {
    shard("other.json", "check " + other);
    CHECK(has(refusal("1.json other.json"), "other.json: is of another search than 1.json"));
  }

  REQUIRE(shard("2.json", "check --together 2 --shard 2/2 --max-states 100") == 0);
  REQUIRE(folder.call("check --merge 1.json 2.json") == 0);
  CHECK(folder.read("out").starts_with("not exhausted: 1 of 2 shards "));
  CHECK(has(folder.read("out"), "shard 2 was stopped: states"));

  REQUIRE(shard("1.json", kSplits + "--shard 1/2 -o split.yaml") == 1);
  REQUIRE(shard("2.json", kSplits + "--shard 2/2 --max-states 1") == 0);
  REQUIRE(folder.call("check --merge 1.json 2.json --json") == 1);
  CHECK(folder.json()["verdict"] == "violated");
  CHECK(folder.json()["shards"][0]["violation"]["file"] == "split.yaml");
}

TEST_CASE("a search that a bound ends is not called exhausted") {
  const Folder folder;
  REQUIRE(folder.call("check --max-states 1000 --json") == 0);
  CHECK(folder.json()["verdict"] == "not exhausted");
  CHECK(folder.json()["bound"] == "states");
  CHECK(folder.json()["states"] == 1000);
  CHECK(folder.json()["frontier"] > 0);
  CHECK(folder.json()["violation"].is_null());
  REQUIRE(folder.call("check --depth 3") == 0);
  CHECK(has(folder.read("out"), "not exhausted: the bound of 3 steps in a row was reached; no violation so far"));
  REQUIRE(folder.call("check --time 50ms --json") == 0);
  CHECK(folder.json()["bound"] == "time");
  REQUIRE(folder.call("check --max-states 2000") == 0);
  CHECK(has(folder.read("out"), "all runs with up to 1 external event (crash, loss, submission ...) were explored\n"));
}

TEST_CASE("a search ends at Ctrl-C and says how far it came") {
  const Folder folder;
  REQUIRE(folder.call("check", tests::kInterrupted) == 130);
  CHECK(folder.read("out").starts_with("not exhausted: it was interrupted; no violation so far"));
}

TEST_CASE("a counterexample becomes a file that run and explain take") {
  const Folder folder;
  folder.write("alone.yaml", "version: 1\nname: alone\nnodes: 3\ngroup: {quorum: none}\n");
  REQUIRE(folder.call(kSplits + "--json") == 1);
  const core::Json violation = folder.json()["violation"];
  const std::string file = violation["file"], invariant = violation["invariant"];
  CHECK(file == "check-" + invariant + ".yaml");
  CHECK(violation["one_minimal"] == true);
  const std::string text = folder.read(file);
  CHECK(text.starts_with("# Fails by " + invariant + ": "));
  CHECK(has(text, "\nsteps:\n  - {"));
  REQUIRE(folder.call("run " + file + " --json") == 1);
  CHECK(folder.json()["results"][0]["violations"][0]["invariant"] == invariant);
  REQUIRE(folder.call("explain " + file) == 1);
  CHECK(has(folder.read("out"), invariant));
  REQUIRE(folder.call("run " + file + " --trace trace.jsonl") == 1);
  CHECK(has(folder.read("trace.jsonl"), "\"kind\":\"violation\""));

  SECTION("a second one takes no file's place") {
    REQUIRE(folder.call(kSplits) == 1);
    CHECK(has(folder.read("out"), "check-" + invariant + "-2.yaml"));
    CHECK(folder.read(file) == text);
  }
  SECTION("-o says where") {
    REQUIRE(folder.call(kSplits + "-o " + file) == 1);
    CHECK(has(folder.read("out"), "violated: " + invariant));
    CHECK(folder.call(kSplits + "-o alone.yaml") == 2);
    CHECK(has(folder.read("err"), "would be overwritten"));
  }
}

TEST_CASE("of a file the group counts") {
  const Folder folder;
  folder.write("busy.yaml", "version: 1\nnodes: 2\nfaults: [{at: 1s, crash: n1}]\n");
  REQUIRE(folder.call("check busy.yaml --max-states 1000 --json") == 0);
  CHECK(folder.json()["nodes"] == 2);
  CHECK(has(folder.read("err"), "of busy.yaml only the group counts"));
  folder.write("large.yaml", "version: 1\nnodes: 5\n");
  CHECK(folder.call("check large.yaml") == 2);
  CHECK(has(folder.read("err"), "large.yaml: has 5 nodes; check explores groups of at most 4"));
  CHECK(folder.read("out").empty());
  folder.write("short.yaml", "version: 1\nnodes: 2\ngroup: {storage: volatile}\n");
  CHECK(folder.call("check short.yaml") == 2);
  folder.write("joins.yaml", "version: 1\nnodes: 2\nworkload: [{join: n2, at: 1s}]\n");
  CHECK(folder.call("check joins.yaml") == 2);
  CHECK(folder.call("check --crashes many") == 2);
}

TEST_CASE("large numbers are readable") {
  CHECK(tools::with_commas(0) == "0");
  CHECK(tools::with_commas(999) == "999");
  CHECK(tools::with_commas(1'000) == "1,000");
  CHECK(tools::with_commas(12'345'678) == "12,345,678");
}
