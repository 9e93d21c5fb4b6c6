// What campaigns over programs and servers draw: aimed faults, shuffled operations, and returns to rare records.
#include <catch2/catch.hpp>
#include <set>

#include "sim/scenario/decode.hpp"
#include "sim/scenario/write/scenario_yaml.hpp"
#include "sim/search/shrinking/shrink_search.hpp"
#include "sim/search/styles/search.hpp"
#include "sim/search/styles/shuffle.hpp"
#include "tests/support/folder.hpp"
#include "tests/tools/programs.hpp"
#include "tests/tools/text.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/search/fuzz/program_coverage.hpp"

namespace {

using core::Duration;

sim::Scenario test_with(const std::string& faults) {
  const std::string text = "version: 1\nnodes: 3\nprogram: ./mine\nworkload: [{test: lin-kv}]\nfaults: " + faults;
  return std::get<sim::Scenario>(sim::decode(text, "t.yaml"));
}

void check_readable(const sim::Scenario& scenario) {
  const std::string text = tools::scenario_yaml(scenario);
  INFO(text);
  const auto again = sim::decode(text, "t.yaml");
  REQUIRE(std::holds_alternative<sim::Scenario>(again));
  CHECK(tools::scenario_yaml(std::get<sim::Scenario>(again)) == text);
}

Duration time_of(const sim::Fault& fault) {
  const auto* when = std::get_if<sim::When>(&fault.trigger);
  return when != nullptr ? when->after.value_or(Duration{}) : std::get<sim::At>(fault.trigger).at;
}

}  // namespace

TEST_CASE("faults are aimed mostly at rare messages, end in time, and cut the power only if asked to") {
  const auto message = [](const char* type) { return sim::When{.kind = core::Kind::recv, .plus = {}, .type = type}; };
  const sim::Probe probe{.messages = {{message("seldom"), 2}, {message("often"), 500}}};
  const sim::Scenario crashes = test_with("[{at: 1s, crash: n1}]"), power = test_with("[{at: 1s, power_off: n1}]");
  std::map<std::string, int> aimed_at;
  int power_lost = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const sim::Scenario drawn = sim::draw_run({.given = crashes, .probe = probe}, seed);
    check_readable(drawn);
    check_readable(sim::draw_run({.given = power, .probe = probe}, seed));
    CHECK_FALSE(sim::can_lose_writes(drawn));
    CHECK(sim::harshness_of(drawn).outages <= 1);  // the crash of the file
    power_lost += sim::can_lose_writes(sim::draw_run({.given = power, .probe = probe}, seed)) ? 1 : 0;
    for (const sim::Fault& fault : drawn.faults)
      if (const auto* when = std::get_if<sim::When>(&fault.trigger)) ++aimed_at[when->type];
  }
  CHECK(aimed_at["seldom"] > 20 * aimed_at["often"]);
  CHECK(power_lost > 100);
}

TEST_CASE("shuffled operations overlap, but those that destroy a state have calm around them") {
  const sim::Scenario file = tools::load_scenario(SOURCE_DIR "/scenarios/servers/operated.yaml");
  REQUIRE(sim::shuffle_problem(file).empty());
  std::set<core::Member> emptied;
  int overlaps = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    const sim::Scenario drawn = sim::shuffle(file, seed);
    check_readable(drawn);
    CHECK(drawn.expect.available_within == file.expect.available_within);
    for (const sim::Fault& fault : drawn.faults) {
      const Duration end = time_of(fault) + fault.lasts.value_or(Duration{});
      CHECK(end + file.expect.settle <= drawn.test->stop);
      if (sim::destroys_state(fault.action)) emptied.insert(std::get<sim::DiskFault>(fault.action).who[0].member);
      if (!std::holds_alternative<sim::Isolate>(fault.action)) continue;
      for (const sim::Fault& other : drawn.faults) {
        overlaps += time_of(other) > time_of(fault) && time_of(other) < end ? 1 : 0;
        if (!sim::destroys_state(other.action)) continue;
        CHECK((time_of(other) >= end + file.expect.settle || time_of(other) + file.expect.settle <= time_of(fault)));
      }
    }
  }
  CHECK(emptied.size() == 3);
  CHECK(overlaps > 5);
}

TEST_CASE("only faults with a fixed begin and end can be shuffled") {
  CHECK(tests::has(sim::shuffle_problem(test_with("[]")), "has no faults"));
  CHECK(tests::has(sim::shuffle_problem(test_with("[{at: 1s, crash: n1}]")), "line 5"));
  CHECK(tests::has(sim::shuffle_problem(test_with("[{every: 5s, pause: n1, for: 1s}]")), "`at` and `for`"));
}

TEST_CASE("the shape of a log line is its words without those that have digits") {
  const std::uint64_t shape = tools::shape_of_line("22:13:20 n1: is leader, epoch 1");
  CHECK(tools::shape_of_line("08:00:59 n3: is leader, epoch 4711") == shape);
  CHECK(tools::shape_of_line("22:13:20 n1: is follower, epoch 1") != shape);
}

TEST_CASE("a campaign that learns goes back to a message that it has seen once", "[programs]") {
  if (!tests::can_run("python3")) return;
  const tests::Folder folder{"program_learns"};
  std::filesystem::copy(SOURCE_DIR "/scenarios/programs/node.py", folder.path);
  // Once after a restart, which the probe does not see, it has a file half written for a millisecond.
  folder.write("mine.py", R"(
import os, time
from node import Node
assert not os.path.exists("half")
restarted = os.path.exists("started")
open("started", "w").close()
node = Node()
@node.on("echo")
def echo(message):
    if node.number == 3 and node.others and restarted:
        open("half", "w").close()
        node.send(node.others[0], {"type": "compacts"})
        time.sleep(0.001)
        os.remove("half")
    return {"type": "echo_ok", "echo": message["body"]["echo"]}
node.run()
)");
  folder.write("t.yaml",
               "version: 1\nduration: 6s\nnodes: 2\nprogram: python3 -S mine.py\nworkload: [{test: echo, stop: 4s}]\n"
               "faults: [{at: 3500ms, crash: n1, for: 100ms}]\n");
  CHECK(folder.call("fuzz t.yaml --runs 60 --no-shrink -j 2") == 0);
  CHECK(folder.call("fuzz t.yaml --runs 1000 --no-shrink -j 2 --learn") == 1);
  CHECK(tests::has(folder.read("out"), "program-ended"));
}
