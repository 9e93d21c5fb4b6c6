#include <bellwether/simulate.hpp>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include "sim/scenario/decode.hpp"
#include "tests/tools/text.hpp"

using bellwether::make;
using bellwether::simulate;
using bellwether::Verdict;
using tests::has;

namespace {

// Its state depends on each event, and on their order.
struct Chain : bellwether::Application {
  void apply(const bellwether::Event& event) override {
    for (const char c : event.payload) value = value * 31 + static_cast<unsigned char>(c);
  }
  [[nodiscard]] std::string save() const override { return std::to_string(value); }
  bool restore(std::string_view bytes) override { return value = std::stoull(std::string{bytes}), true; }

  std::uint64_t value = 0;
};

bellwether::Event numbered(std::uint64_t random) {
  return {"number", std::to_string(random % 1'000)};
}

const std::string kCrash =
    "version: 1\nduration: 30s\nnodes: 3\nworkload: [{submit: 5/s}]\nfaults: [{at: 5s, crash: leader, for: 5s}]\n";

}  // namespace

TEST_CASE("simulate: a right application passes, and the same arguments give the same run") {
  const Verdict verdict = simulate(kCrash, 3, make<Chain>, numbered);
  INFO(verdict);
  CHECK(verdict.passed());
  CHECK(verdict.applied > 150);
  CHECK(verdict.digest == simulate(kCrash, 3, make<Chain>, numbered).digest);
  CHECK(verdict.digest != simulate(kCrash, 4, make<Chain>, numbered).digest);
}

TEST_CASE("simulate: the source makes the events of loads and of single events") {
  std::vector<bellwether::Event> seen;
  struct Spy final : Chain {
    explicit Spy(std::vector<bellwether::Event>& all) : seen{all} {}
    void apply(const bellwether::Event& event) override { seen.push_back(event); }
    std::vector<bellwether::Event>& seen;
  };
  const std::string load = GENERATE("{submit: 1/s, start: 2s, stop: 3s}", "{event: a, from: n1, at: 2s}");
  CHECK(simulate(
      "version: 1\nduration: 9s\nnodes: 1\nworkload: [" + load + "]", 1, [&] { return std::make_unique<Spy>(seen); },
      numbered));
  REQUIRE_FALSE(seen.empty());
  for (const bellwether::Event& event : seen) CHECK(event.type == "number");
}

TEST_CASE("simulate: an apply that depends on more than state and event is reported") {
  struct Unsteady final : Chain {
    Unsteady(int& all_calls, int wrong_call) : calls{all_calls}, wrong{wrong_call} {}
    void apply(const bellwether::Event& event) override {
      Chain::apply(event);
      if (++calls == wrong) ++value;
    }
    int &calls, wrong;
  };
  // One call of one instance is enough, whichever it is.
  const int wrong = GENERATE(range(1, 9));
  int calls = 0;
  const Verdict verdict = simulate(
      kCrash, 1, [&] { return std::make_unique<Unsteady>(calls, wrong); }, numbered);
  CHECK(verdict.failure == "replicas_diverge");
  CHECK(has(verdict.detail, "(type \"number\", payload \""));
  CHECK_FALSE(verdict);
}

TEST_CASE("simulate: replies must be the same at all replicas") {
  struct Replying final : Chain {
    explicit Replying(std::uint64_t own) : bias{own} {}
    void apply(const bellwether::Event& event) override { Chain::apply(event), reply(std::to_string(value + bias)); }
    std::uint64_t bias;
  };
  std::uint64_t made = 0;
  const auto right = [] { return std::make_unique<Replying>(0); };
  const auto wrong = [&] { return std::make_unique<Replying>(++made); };
  CHECK(simulate(kCrash, 1, right, numbered));
  CHECK(has(simulate(kCrash, 1, wrong, numbered).detail, "the reply to event"));
}

TEST_CASE("simulate: replicas that begin differently are reported") {
  std::uint64_t made = 0;
  const auto factory = [&] {
    auto chain = std::make_unique<Chain>();
    chain->value = ++made;
    return chain;
  };
  CHECK(simulate(kCrash, 1, factory, numbered).failure == "replicas_diverge");
}

TEST_CASE("simulate: snapshots are tested in a run that takes none") {
  struct Forgetful final : Chain {
    void apply(const bellwether::Event&) override { value += ++unsaved; }
    std::uint64_t unsaved = 0;
  };
  struct Refusing final : Chain {
    bool restore(std::string_view bytes) override { return bytes.size() < 9 && Chain::restore(bytes); }
  };
  struct Lossy final : Chain {
    bool restore(std::string_view bytes) override { return Chain::restore(bytes.substr(0, 9)); }
  };
  CHECK(has(simulate(kCrash, 1, make<Forgetful>, numbered).detail, "something that save() leaves out"));
  CHECK(simulate(kCrash, 1, make<Refusing>, numbered).failure == "bad_snapshot");
  CHECK(simulate(kCrash, 1, make<Lossy>, numbered).failure == "bad_snapshot");
}

TEST_CASE("simulate: an exception fails the run, and its random scenario repeats it") {
  struct Throwing final : Chain {
    void apply(const bellwether::Event& event) override {
      if (event.payload == "777") throw std::runtime_error("unlucky");
    }
  };
  const Verdict found = simulate({.runs = 200, .first_seed = 5}, make<Throwing>, numbered);
  REQUIRE(found.failure == "exception");
  CHECK(has(found.detail, "unlucky"));
  CHECK(found.seed == 4 + found.runs);
  CHECK(simulate(found.scenario, found.seed, make<Throwing>, numbered).detail == found.detail);
}

TEST_CASE("simulate: invariants and expectations fail as in `run`") {
  const std::string split =
      "version: 1\nduration: 30s\nnodes: 3\ngroup: {quorum: none}\nworkload: [{submit: 5/s}]\n"
      "faults: [{at: 5s, isolate: leader, for: 9s}]\n";
  CHECK(simulate(split, 1, make<Chain>, numbered).failure == "prefix_agreement");
  CHECK(simulate(kCrash + "expect: {final_leader: n1}", 1, make<Chain>, numbered).failure == "expect final_leader");
  CHECK(simulate("version: 1\nduration: 9s\nnodes: 1\nfaults: [{at: 2s, restart: crashed}]", 1, make<Chain>).failure ==
        "expect faults");
  CHECK(simulate(kCrash + "matrix: {nodes: [3, 4, 5]}", 1, make<Chain>, numbered).runs == 3);
}

TEST_CASE("simulate: a pass that has tested nothing says so") {
  struct Deaf final : Chain {
    void apply(const bellwether::Event&) override {}
  };
  std::ostringstream text;
  text << simulate(kCrash, 1, make<Deaf>) << simulate("version: 1\nduration: 9s\nnodes: 1", 1, make<Chain>);
  CHECK(has(text.str(), "not tested: no event has changed the state"));
  CHECK(has(text.str(), "not tested: no event was applied"));
}

TEST_CASE("simulate: bad arguments are errors, not verdicts") {
  CHECK_THROWS_WITH(simulate("version: 1\nnodes: x", 1, make<Chain>), Catch::Contains("scenario.yaml:2:8"));
  CHECK_THROWS_WITH(bellwether::simulate_file("none.yaml", 1, make<Chain>), Catch::Contains("cannot be read"));
  CHECK_THROWS_WITH(bellwether::simulate_file(SOURCE_DIR, 1, make<Chain>), Catch::Contains("cannot be read"));
  CHECK_THROWS_WITH(bellwether::simulate_file(SOURCE_DIR "/scenarios/programs/broadcast.yaml", 1, make<Chain>),
                    Catch::Contains("tests programs"));
  CHECK_THROWS_AS(simulate(kCrash, 1, nullptr), std::invalid_argument);
  CHECK_THROWS_AS(simulate({.runs = 0}, make<Chain>), std::invalid_argument);
}

TEST_CASE("simulate: a right application passes all shipped scenarios and random ones", "[survey]") {
  std::size_t files = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(SOURCE_DIR "/scenarios")) {
    const std::string folder = entry.path().parent_path().filename();
    if (entry.path().extension() != ".yaml" || folder == "programs" || folder == "servers") continue;
    std::ostringstream text;
    text << std::ifstream(entry.path()).rdbuf();
    const auto decoded = sim::decode(text.str(), entry.path());
    const auto* const scenario = std::get_if<sim::Scenario>(&decoded);
    INFO(entry.path());
    CHECK(bellwether::simulate_file(entry.path(), scenario != nullptr ? scenario->seed : 1, make<Chain>));
    ++files;
  }
  CHECK(files > 200);
  CHECK(simulate({.runs = 200}, make<Chain>, numbered));
}

TEST_CASE("simulate: a reply that depends on what save() leaves out is found without a snapshot") {
  struct Lock final : Chain {
    void apply(const bellwether::Event& event) override {
      Chain::apply(event);
      reply(std::to_string(++token));
    }
    int token = 0;
  };
  const Verdict verdict = simulate(kCrash, 1, make<Lock>, numbered);
  CHECK(verdict.failure == "replicas_diverge");
  CHECK(has(verdict.detail, "but \"1\" at a replica that has restored"));
}

TEST_CASE("simulate: a false invariant fails, with a shrunk scenario that fails too") {
  struct Count final : Chain {
    void apply(const bellwether::Event& /*event*/) override { ++value; }
  };
  const auto below = [](std::uint64_t limit) {
    return bellwether::invariant_of<Count>([limit](const Count& count) { return count.value < limit; });
  };
  CHECK(simulate(kCrash, 7, make<Count>, numbered, below(1'000)));
  CHECK(has(simulate(kCrash, 7, make<Count>, numbered, below(0)).detail, "before any event"));
  const Verdict verdict = simulate({.first_seed = 7}, make<Count>, numbered, below(3));
  CHECK(verdict.failure == "invariant");
  const auto small = std::get<sim::Scenario>(sim::decode(verdict.shrunk, "shrunk.yaml"));
  CHECK(small.group.size() == 1);
  CHECK(small.faults.empty());
  CHECK(simulate(verdict.shrunk, verdict.seed, make<Count>, numbered, below(3)).failure == "invariant");
  CHECK(simulate(verdict.shrunk, verdict.seed, make<Count>, numbered, below(4)));
}
