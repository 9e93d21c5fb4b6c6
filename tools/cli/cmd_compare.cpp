// The flags of `compare`.
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/runs/statistics/compare/compare_files.hpp"

namespace tools {

void add_compare(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<CompareOptions>();
  command.add_option("A", options->a, "Results, as `run --csv` writes them")->required();
  command.add_option("B", options->b,
                     "Other results; without B, each scenario or variant in A is compared with the first");
  command.add_flag("--details", options->details, "Print all figures that differ, not only the main ones");
  command.add_flag("--json", options->json, "Print the comparisons as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether run my.yaml --seeds 1..200 --csv a.csv\n"
      "  bellwether run my.yaml --seeds 1..200 --csv b.csv --set timing.heartbeat_interval=100ms\n"
      "  bellwether compare a.csv b.csv\n"
      "Intervals are not corrected for multiple comparisons: about one in twenty shows a difference by chance.\n"
      "Exit codes: 0 no difference, 1 a difference or a file lacks a scenario, 2 bad usage or input. These decide:\n"
      "failed_percent, failover_max_ms, ack_p50_ms, ack_p99_ms, acknowledged, messages and false_suspicions.");
  command.callback([options, &invocation] { invocation.exit_code = compare_files(*options); });
}

}  // namespace tools
