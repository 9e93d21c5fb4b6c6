// Stands in for what the first build leaves out (CMake: ALL_COMMANDS=OFF) of the commands that it has.
#include <algorithm>

#include "sim/explore/replay_steps.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/cli/commands.hpp"
#include "tools/maelstrom/other_model.hpp"
#include "tools/maelstrom/second_run.hpp"
#include "tools/maelstrom/test_programs.hpp"

// Each command calls this before it replays a scenario.
void tools::attach_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, const TestOptions&) {
  const auto any = [&](auto&& is) { return std::any_of(scenarios.begin(), scenarios.end(), is); };
  if (!program.empty() || any([](const sim::Scenario& one) { return sim::node_traits(one).are_processes; }))
    throw NotBuilt("what tests programs");
  if (any([](const sim::Scenario& one) { return !one.steps.empty(); })) throw NotBuilt("what replays `steps:`");
}

sim::Outcome sim::replay_steps(const Scenario&, std::uint64_t, std::span<core::RecordSink* const>) {
  throw tools::NotBuilt("what replays `steps:`");
}

std::optional<tools::Result> tools::run_twice(const Job&, std::span<core::RecordSink* const>) {
  throw NotBuilt("--twice");
}

tools::Runner tools::confirming_failures() {
  return run_job;
}

std::optional<std::string> tools::advice_on_model(const sim::Scenario&, std::uint64_t) {
  return std::nullopt;  // built-in nodes have no files
}
