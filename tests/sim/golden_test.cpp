// The digest of every shipped scenario, kept in golden_digests.txt. A difference means that a run went otherwise
// than before: understand why, then write the file anew with `tools/test --regenerate`.
#include <algorithm>
#include <array>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include "sim/run/world/replay.hpp"
#include "sim/scenario/decode.hpp"
#include "tests/pinned.hpp"

namespace {

namespace fs = std::filesystem;

const fs::path kScenarios = fs::path{SOURCE_DIR} / "scenarios";
const fs::path kGolden = fs::path{SOURCE_DIR} / "tests/sim/golden_digests.txt";

std::string text_of(const fs::path& path) {
  std::ifstream in{path, std::ios::binary};
  std::ostringstream out;
  out << in.rdbuf();
  return out.str();
}

struct IncludedFiles : sim::FileReader {
  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override { return text_of(path); }
};

sim::Scenario load(const fs::path& path) {
  const IncludedFiles files;
  auto decoded = sim::decode_all(text_of(path), path.string(), {.files = &files, .first_only = true});
  INFO(path);
  REQUIRE(std::holds_alternative<std::vector<sim::Scenario>>(decoded));
  sim::Scenario scenario = std::get<std::vector<sim::Scenario>>(decoded).front();
  scenario.group.check_state = true;
  return scenario;
}

std::vector<fs::path> shipped() {
  std::vector<fs::path> out;
  for (const auto& entry : fs::recursive_directory_iterator{kScenarios})
    if (entry.path().extension() == ".yaml") out.push_back(entry.path());
  std::sort(out.begin(), out.end());
  return out;
}

std::string digest(const sim::Scenario& scenario, std::uint64_t seed) {
  return sim::replay(scenario, seed).digest.hex();
}

// Larger than any shipped one: only from 101 nodes on does the simulator look ahead in its queue.
sim::Scenario large_group() {
  return std::get<sim::Scenario>(sim::decode(R"(
version: 1
nodes: 110
duration: 3s
timing: {heartbeat_interval: 500ms}
workload: [{submit: 5/s, from: [n1], start: 1500ms, stop: 2500ms}]
faults: [{at: 2s, crash: leader}]
)",
                                             "large.yaml"));
}

// Looks at every record and keeps none.
struct Counter : core::RecordSink {
  std::uint64_t seen = 0;
  void on(const core::Record&) override { ++seen; }
};

}  // namespace

TEST_CASE("shipped scenarios run as they did before", "[long][pinned]") {
  std::string now;
  for (const fs::path& path : shipped()) {
    const sim::Scenario scenario = load(path);
    if (scenario.test) continue;  // of programs, which are not this project's: see program_scenarios_test.cpp
    for (const std::uint64_t seed : {scenario.seed, scenario.seed + 1})
      now += fs::relative(path, kScenarios).string() + " " + std::to_string(seed) + " " + digest(scenario, seed) + "\n";
  }
  REQUIRE(now.size() > 40);
  now += "(110 nodes) 1 " + digest(large_group(), 1) + "\n";
  tests::check_pinned(kGolden, now);
}

TEST_CASE("the same run gives the same digest: twice, watched, and beside others in another thread") {
  const sim::Scenario scenario = load(kScenarios / "leader-crash.yaml");
  const std::string expected = digest(scenario, 5);
  CHECK(digest(scenario, 5) == expected);
  CHECK(digest(scenario, 6) != expected);

  Counter counter;
  const std::array<core::RecordSink*, 1> sinks{&counter};
  CHECK(sim::replay(scenario, 5, sinks).digest.hex() == expected);
  CHECK(counter.seen > 10'000);

  std::array<std::string, 2> found;
  {
    std::jthread first{[&] { found[0] = digest(scenario, 5); }};
    std::jthread second{[&] { found[1] = digest(scenario, 5); }};
  }
  CHECK(found[0] == expected);
  CHECK(found[1] == expected);
}
