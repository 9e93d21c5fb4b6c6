// `fuzz`, `shrink` and `explain` for programs: a wrong one is refuted by a small file, a right one is not.
#include <algorithm>
#include <catch2/catch.hpp>
#include <filesystem>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/shrinking/shrink.hpp"
#include "sim/search/shrinking/shrink_search.hpp"
#include "sim/search/styles/search.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"
#include "tests/tools/text.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/search/fuzz/fair_shrinking.hpp"
#include "tools/search/fuzz/fuzz_run.hpp"
#include "tools/search/fuzz/program_paths.hpp"

using tests::has;

namespace {

const std::string kPrograms = SOURCE_DIR "/scenarios/programs/";
const std::string kOnce = "'python3 " + kPrograms + "broadcast_once.py'",
                  kRepeats = "'python3 " + kPrograms + "broadcast.py'";

sim::Scenario decoded(const std::string& text, std::vector<sim::Problem>* warnings = nullptr) {
  INFO(text);
  const auto result = sim::decode(text, "hunt.yaml", warnings);
  if (const auto* problems = std::get_if<std::vector<sim::Problem>>(&result)) FAIL(problems->front().message);
  return std::get<sim::Scenario>(result);
}

// Written and read again, it is the same, and the reader has nothing to warn of but faults that come in each other's
// way.
void check_valid(const sim::Scenario& scenario) {
  std::vector<sim::Problem> warnings;
  const std::string text = tools::scenario_yaml(scenario);
  CHECK(tools::scenario_yaml(decoded(text, &warnings)) == text);
  for (const sim::Problem& warning : warnings)
    if (!has(warning.message, "strikes nobody")) FAIL_CHECK(warning.message << "\n" << text);
}

// Fails whenever somebody is asked and somebody is cut off.
struct AnyCut : sim::TestOracle {
  std::optional<std::size_t> first_failing(const std::vector<sim::Scenario>& candidates) override {
    for (std::size_t i = 0; i < candidates.size(); ++i) {
      const std::vector<sim::Fault>& faults = candidates[i].faults;
      const bool cut = std::any_of(faults.begin(), faults.end(), [](const sim::Fault& fault) {
        return std::holds_alternative<sim::Isolate>(fault.action);
      });
      if (cut && !candidates[i].events.empty()) return i;
    }
    return std::nullopt;
  }
  void progress(const std::string& /*pass*/, const sim::Scenario& /*smallest*/) override {}
  [[nodiscard]] bool cancelled() const override { return false; }
};

}  // namespace

TEST_CASE("each style draws valid files, whose faults are allowed and end in time", "[programs]") {
  const std::string keys =
      GENERATE("workload: [{test: broadcast}]\n", "workload: [{test: lin-kv}]\n", "workload: [{test: total-order}]\n",
               "server: ./s\nobserve: {leader: leads}\nworkload: [{test: g-set}]\n");
  sim::ProgramSearch search{
      decoded("version: 1\nnodes: 3\nprogram: ./mine\nfaults: [{at: 5s, crash: n1, for: 40s}]\n" + keys)};
  const auto moment = [](core::Kind kind, const char* type, const char* log = "") {
    return sim::Moments{{{.kind = kind, .plus = {}, .type = type, .log = log}, 9}};
  };
  search.probe = {.messages = moment(core::Kind::recv, "UDP"),
                  .answers = moment(core::Kind::answer, "add_ok"),
                  .lines = moment(core::Kind::log, "", "saves"),
                  .calls = moment(core::Kind::call, "sync"),
                  .recovery_calls = moment(core::Kind::call, "rename"),
                  .start_calls = moment(core::Kind::call, "create")};
  using K = sim::FaultKind;
  search.kinds =
      GENERATE(sim::FaultKinds{K::partition, K::link, K::pause, K::clock}, sim::FaultKinds{K::crash},
               sim::FaultKinds{K::slow, K::hang, K::io_error},
               sim::FaultKinds{K::partition, K::link, K::power_off, K::torn_write, K::full, K::flip_bit, K::rollback});
  sim::FaultKinds drawn;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const sim::Scenario scenario = draw_run(search, seed);
    check_valid(scenario);
    for (const sim::Fault& fault : scenario.faults)
      if (sim::takes_nodes_away(fault.action)) CHECK_FALSE(in_force(scenario, fault, scenario.test->stop));
    for (const sim::Fault& fault : scenario.faults)
      if (const auto kind = type_of(fault.action).search) drawn.insert(*kind);
  }
  CHECK(drawn == search.kinds);
}

TEST_CASE("in the style pauses, one node sleeps at a time, for longer than the others wait", "[programs]") {
  const sim::ProgramSearch search{.given = decoded("version: 1\nnodes: 3\nprogram: ./mine\nworkload: [{test: lin-kv}]"),
                                  .kinds = {sim::FaultKind::pause},
                                  .probe = {.messages = {{}}, .answers = {{}}}};
  int pauses = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const sim::Scenario scenario = draw_run(search, seed);
    if (scenario.description != "Drawn in the style pauses.") continue;
    core::Duration awake{};
    for (const sim::Fault& fault : scenario.faults) {
      if (std::holds_alternative<sim::Calm>(fault.action)) continue;
      CHECK(std::holds_alternative<sim::Pause>(fault.action));
      const core::Duration at = std::get<sim::At>(fault.trigger).at, lasts = fault.lasts.value_or(core::Duration{});
      CHECK(at > awake);
      CHECK(lasts > search.probe.timeout);
      awake = at + lasts;
      ++pauses;
    }
  }
  CHECK(pauses > 3);
}

TEST_CASE("lines and files that differ only in their numbers have one pattern") {
  CHECK(sim::line_pattern("22:13:20 n1 [raft] saved snapshot 9f3a (12 ms)") == "raft.*?saved.*?snapshot");
  CHECK(sim::file_pattern("data/version-2/log.a1") == "data/version-*/log.*");
  CHECK(sim::file_pattern("segment10") == "segment*");
  CHECK(sim::file_pattern("S-BaBYppCQ/MANIFEST") == "S-*/MANIFEST");
}

TEST_CASE("a single request has any body that JSON can have", "[programs]") {
  const std::string body = R"({type: send, key: "7", msg: -1.5e3, "0": [null, true, "true", {a: "x\ny"}], no: 007})";
  const sim::Scenario scenario =
      decoded("version: 1\nnodes: 1\nprogram: ./mine\nworkload:\n  - {test: kafka}\n  - {request: " + body +
              ", to: n1, at: 5s}\n");
  REQUIRE(scenario.events.size() == 1);
  CHECK(scenario.events[0].request ==
        R"({"type":"send","key":"7","msg":-1.5e3,"0":[null,true,"true",{"a":"x\u000ay"}],"no":"007"})");
  check_valid(scenario);
}

TEST_CASE("a smaller test leaves a right program the time that it needs", "[programs]") {
  const sim::Scenario given = decoded(
      "version: 1\nduration: 60s\nnodes: 4\nprogram: [./a, ./b, ./c, ./d]\nworkload:\n  - {test: broadcast}\n"
      "  - {request: {type: broadcast, message: 1}, to: n2, at: 7s}\n  - {request: {type: read}, to: n3, at: 8s}\n"
      "faults:\n  - {at: 5s, isolate: n3, for: 4s}\n  - {at: 12s, pause: n4, for: 2s}\n");
  AnyCut oracle;
  const sim::Scenario small = shrink(given, oracle).scenario;
  REQUIRE((small.events.size() == 1 && small.faults.size() == 1));
  CHECK(small.test->program.size() == small.group.size());
  REQUIRE(small.faults[0].lasts);
  CHECK(std::get<sim::At>(small.faults[0].trigger).at + *small.faults[0].lasts <= small.test->stop);
  sim::Scenario with_overtime = given;  // only that makes up for an earlier end
  with_overtime.expect.overtime = core::Duration::s(300);
  CHECK(tools::gives_same_chance(with_overtime, small, "lost-broadcast"));
  CHECK_FALSE(tools::gives_same_chance(given, small, "lost-broadcast"));
  check_valid(small);
}

TEST_CASE("programs near a file are named from its folder", "[programs]") {
  const tests::Folder folder{"program_paths"};
  folder.write("mine.py", "");
  const std::string here = folder.path.string();
  CHECK(tools::command_from(here + "/test.yaml", "python3 " + here + "/mine.py -v") == "python3 {here}/mine.py -v");
  CHECK(tools::command_from(here + "/test.yaml", here + "/mine.py") == "./mine.py");
  CHECK(tools::command_from(here + "/out/test.yaml", here + "/mine.py 'a b'") == "../mine.py 'a b'");
  CHECK(tools::command_from(here + "/test.yaml", "/bin/sh -c /no/such/file") == "/bin/sh -c /no/such/file");
}

TEST_CASE("a program that loses broadcasts is refuted by one broadcast and one cut", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_hunt"};
  REQUIRE(folder.call("fuzz --runs 1 --seed 2 --program " + kOnce) == 1);
  INFO(folder.read("out") << folder.read("err"));
  CHECK(has(folder.read("out"), "fuzz --program " + kOnce + " --seed 2 --runs 1\n"));
  const std::string file = "fuzz-out/lost-broadcast-seed-2.yaml", text = folder.read(file);
  CHECK(has(text, "# 2 nodes, 1 fault, 1 request; 1-minimal"));
  CHECK(has(text, "a client asks n"));
  CHECK(has(text, "does not receive value from n"));
  const sim::Scenario small = decoded(text);
  CHECK((small.events.size() == 1 && small.faults.size() == 1 && small.group.size() == 2));

  CHECK(folder.call("run " + file) == 1);
  CHECK(has(folder.read("out"), "broadcast: 1 ok"));
  CHECK(folder.call("run " + file + " --program " + kRepeats) == 0);
}

TEST_CASE("a program that repeats its broadcasts passes random tests", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_passes"};
  CHECK(folder.call("fuzz --details --runs 4 -j 2 -w broadcast --program " + kRepeats) == 0);
  INFO(folder.read("out") << folder.read("err"));
  CHECK(has(folder.read("out"), "1 run repeated to compare the digests"));
  CHECK(has(folder.read("out"), "nothing failed"));
  CHECK_FALSE(has(folder.read("out"), "not repeatable"));
}

TEST_CASE("flags for programs that say nothing are refused", "[programs]") {
  const tests::Folder folder{"program_flags"};
  folder.write("test.yaml", "version: 1\nnodes: 1\nprogram: python3 -V\nworkload: [{test: echo}]\n");
  CHECK(folder.call("fuzz -w echo --runs 1") == 2);
  CHECK(has(folder.read("err"), "-w: names a test of programs; say which one, with --program"));
  CHECK(folder.call("fuzz test.yaml -w echo --runs 1") == 2);
  CHECK(has(folder.read("err"), "-w: test.yaml says that itself; leave the flag out"));
}

TEST_CASE("a load in which nothing could succeed is no finding, but a program that refuses all is", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_refuses"};
  const auto test_of = [&](const std::string& program) {
    std::vector<sim::Scenario> scenarios{
        decoded("version: 1\nseed: 224\nduration: 13s\nnodes: [n0, n1, n2]\n"
                "workload: [{test: lin-kv, rate: 1/350ms, stop: 12s, concurrency: 12}]\n")};
    tools::attach_programs(scenarios, program, {});
    return scenarios.front();
  };
  const sim::Scenario right = test_of("python3 " + kPrograms + "raft.py");
  CHECK_FALSE(sim::try_out(right, right.seed));  // the only writes of its load come before there is a leader
  CHECK_FALSE(tools::run_drawn({right}, right.seed, false)->failure);

  const std::string refuses = folder.path / "refuses.py";
  folder.write("refuses.py", R"(import json, sys
for message in map(json.loads, sys.stdin):
    body = {"type": "init_ok"} if message["body"]["type"] == "init" else {"type": "error", "code": 11}
    body["in_reply_to"] = message["body"]["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
)");
  const auto found = tools::run_drawn({test_of("python3 " + refuses)}, right.seed, false)->failure;
  REQUIRE(found);
  CHECK(found->signature == "nothing-answered");
}
