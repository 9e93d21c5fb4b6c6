// Runs scenarios and prints what happened: for `run`, `live` and `maelstrom test`.
#pragma once

#include "tools/base/exit_code.hpp"
#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// Loads scenario files, and prints on stderr what they ask for and cannot have. Throws BadInput.
std::vector<sim::Scenario> load_to_run(const RunOptions& options);

using ResultPrinter = std::function<void(const Result& result)>;

// Runs the scenarios of the options' files by `runner` and prints what happened; by `print`, if that is given. Throws
// BadInput.
ExitCode run_scenarios(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Runner& runner,
                       const ResultPrinter& print = {});

}  // namespace tools
