// The flags that `run`, `live` and `maelstrom test` have in common.
#pragma once

#include "tools/runs/runner/run_scenarios.hpp"

namespace CLI {
class App;
}

namespace tools {

// REQUIRES: `options` outlive `command`.
void add_scenario_flags(CLI::App& command, RunOptions& options);
void add_result_flags(CLI::App& command, RunOptions& options);  // of these, --report, --junit and --csv
void add_store_flag(CLI::App& command, RunOptions& options);

}  // namespace tools
