// bellwether-first, which tools/run builds: `run`, `explain`, `diff` and `validate` for the built-in protocol.
#include <algorithm>

#include "sim/scenario/node_traits.hpp"
#include "tools/cli/base/run_program.hpp"

namespace {

void refuse_programs(std::vector<sim::Scenario>& scenarios, const tools::RunOptions& options) {
  const auto has_programs = [](const sim::Scenario& one) {
    return sim::node_traits(one).are_processes || !one.expect.command.empty();
  };
  if (!options.tested.empty() || std::ranges::any_of(scenarios, has_programs))
    throw tools::NotBuilt("what tests programs");
}

void refuse_patterns(const sim::Scenario& scenario) {
  if (sim::node_traits(scenario).are_processes) throw tools::NotBuilt("what tests programs");
}

tools::Runner runner(bool twice) {
  if (twice) throw tools::NotBuilt("--twice");
  return tools::run_job;
}

std::optional<std::string> no_advice(const sim::Scenario&, std::uint64_t) {
  return std::nullopt;  // built-in nodes have no files
}

}  // namespace

int main(int argc, char** argv) {
  return tools::run_program(argc, argv, {{}, refuse_programs, refuse_patterns, runner, no_advice});
}
