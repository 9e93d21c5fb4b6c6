// What `run`, `live` and `maelstrom test` have in common.
#pragma once

#include "tools/cli/campaign.hpp"
#include "tools/cli/exit_code.hpp"

namespace CLI {
class App;
}

namespace tools {

// REQUIRES: `options` outlive `command`.
void add_scenario_flags(CLI::App& command, RunOptions& options);
void add_result_flags(CLI::App& command, RunOptions& options);  // of these, --report, --junit and --csv
void add_store_flag(CLI::App& command, RunOptions& options);

// Loads scenario files, and prints on stderr what they ask for and cannot have. Throws BadInput.
std::vector<sim::Scenario> load_to_run(const RunOptions& options);

using ResultPrinter = std::function<void(const Result& result)>;

// Runs the scenarios of the options' files by `runner` and prints what happened; by `print`, if that is given. Throws
// BadInput.
ExitCode run_scenarios(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Runner& runner,
                       const ResultPrinter& print = {});

}  // namespace tools
