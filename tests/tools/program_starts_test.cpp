// Runs with shared starts equal those with fresh starts. START_SEEDS=50 compares more of them.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <set>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/test_scenario.hpp"
#include "sim/search/styles/search.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace {

enum class Starts : bool { fresh, shared };

sim::Scenario with_launcher(std::vector<sim::Scenario> one) {
  tools::attach_programs(one);
  return one.front();
}

sim::Scenario three_nodes_of(const std::string& program, const std::string& test) {
  sim::TestLoad load;
  load.test = test;
  load.program = {program};
  return with_launcher({sim::test_scenario(sim::numbered_from_zero(3), load)});
}

sim::Outcome outcome_with(Starts starts, const sim::Scenario& scenario) {
  return replay(scenario, scenario.seed, {}, nullptr, {.shared_starts = starts == Starts::shared});
}

// Three threads share their starts, and the calling one repeats each run afresh.
void compare_starts(const sim::Scenario& given, const sim::FaultKinds& kinds) {
  const sim::ProgramSearch search{.given = given, .kinds = kinds};
  const char* const asked = std::getenv("START_SEEDS");
  const std::size_t seeds = asked != nullptr ? std::stoul(asked) : 2;
  const bool restarts = kinds.contains(sim::FaultKind::crash) || kinds.contains(sim::FaultKind::power_off);

  std::set<std::string> digests;
  tools::Work<std::pair<sim::Scenario, sim::Outcome>> work;
  work.job = [&](std::size_t index) {
    const sim::Scenario drawn = draw_run(search, index + 1);
    if (restarts && !drawn.servers) outcome_with(Starts::shared, drawn);  // a restart gets a zygote when it recurs
    return std::pair{drawn, outcome_with(Starts::shared, drawn)};
  };
  work.use = [&](const auto& run) {
    const sim::Outcome fresh = outcome_with(Starts::fresh, run.first);
    CHECK(run.first.test->program_seed != 0);
    CHECK(fresh.count(core::Kind::answer) > 0);
    CHECK(fresh.digest.hex() == run.second.digest.hex());
    CHECK((fresh.programs.printed == run.second.programs.printed));
    digests.insert(fresh.digest.hex());
    return true;
  };
  tools::in_order(seeds, 3, work);
  CHECK(digests.size() == seeds);
}

TEST_CASE("shared starts change no run of Python, with and without a simulated disk", "[programs]") {
  if (!tests::can_run("python3")) return;
  using enum sim::FaultKind;
  const std::string python = "python3 '" SOURCE_DIR "/scenarios/programs/";
  compare_starts(three_nodes_of(python + "raft.py'", "lin-kv"), {partition, clock, crash});
  compare_starts(three_nodes_of(python + "quorum.py'", "total-order"), {pause, power_off});
}

TEST_CASE("shared starts change no run of Node.js, which starts threads early", "[programs]") {
  if (!tests::can_run("node")) return;
  compare_starts(three_nodes_of("node '" SOURCE_DIR "/scenarios/programs/counter.js'", "g-counter"),
                 {sim::FaultKind::partition});
}

TEST_CASE("shared starts change no run of Go", "[programs]") {
  if (!tests::can_run("go")) return;
  const tests::Folder folder{"starts_go"};
  folder.write("ids.go", R"(package main
import ("crypto/rand"; "encoding/json"; "fmt"; "os"; "time")
func main() {
  for input := json.NewDecoder(os.Stdin); ; {
    var got struct { Src, Dest string; Body map[string]any }
    if input.Decode(&got) != nil { return }
    go func() {
      drawn := make([]byte, 8)
      rand.Read(drawn)
      body := map[string]any{"type": fmt.Sprint(got.Body["type"], "_ok"), "in_reply_to": got.Body["msg_id"],
                             "id": fmt.Sprint(drawn, time.Now().UnixNano())}
      json.NewEncoder(os.Stdout).Encode(map[string]any{"src": got.Dest, "dest": got.Src, "body": body})
    }()
  }
})");
  REQUIRE(std::system(("cd " + folder.path.string() + " && GOCACHE=$PWD/cache go build ids.go").c_str()) == 0);
  compare_starts(three_nodes_of(folder.path / "ids", "unique-ids"), {sim::FaultKind::clock, sim::FaultKind::crash});
}

TEST_CASE("shared starts change no run of etcd, whose directory comes from a setup", "[programs]") {
  if (!tests::can_run("etcd")) return;
  const std::string file = SOURCE_DIR "/scenarios/servers/etcd.yaml";
  compare_starts(with_launcher(tools::load_scenarios({file}, {"setup=mkdir -m 700 data"})),
                 {sim::FaultKind::partition, sim::FaultKind::power_off});
}

// A file that changes between two runs shows whether the second has read it again.
TEST_CASE("shared starts load and set up only once, and leave the same streams", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"starts_once"};
  folder.write("ids.py", R"(import sys
with open(sys.path[0] + "/word") as file: WORD = file.read()
import fcntl, json, random
for line in sys.stdin:
    got = json.loads(line)
    flags = [fcntl.fcntl(stream, fcntl.F_GETFL) for stream in range(3)]
    body = {"type": got["body"]["type"] + "_ok", "in_reply_to": got["body"]["msg_id"]}
    body["id"] = f"{WORD} {flags} {random.random()}"
    print(json.dumps({"src": got["dest"], "dest": got["src"], "body": body}), flush=True)
)");
  const std::string keys = GENERATE("program: python3 -S ids.py\nworkload: [{test: unique-ids, stop: 2s}]",
                                    "setup: cp {here}/word copy\nserver: sh -c 'cat copy; exec sleep 99'");
  CAPTURE(keys);
  folder.write("test.yaml", "version: 1\nnodes: 1\nduration: 5s\nprogram_seed: 1\n" + keys);
  folder.write("word", "old\n");
  const sim::Scenario scenario = with_launcher(tools::load_scenarios({folder.path / "test.yaml"}, {}));
  const auto digest_with = [&](Starts starts) { return outcome_with(starts, scenario).digest.hex(); };

  const std::string before = digest_with(Starts::fresh);
  CHECK(digest_with(Starts::shared) == before);
  folder.write("word", "new\n");
  CHECK(digest_with(Starts::shared) == before);
  CHECK(digest_with(Starts::fresh) != before);
}

}  // namespace
