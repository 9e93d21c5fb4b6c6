// `diff`: shows the first records that differ in two traces.
#include <iostream>
#include <memory>

#include "sim/base/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/terminal.hpp"
#include "tools/cli/base/commands.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/runs/report/diff_report.hpp"

namespace tools {
namespace {

struct DiffOptions {
  std::string a, b;  // traces
  bool json = false;
};

ExitCode diff(const DiffOptions& options) {
  if (options.a == "-" && options.b == "-") wrong_usage("diff: only one of the traces can be stdin");
  TraceReader a(options.a), b(options.b);
  const TraceDiff diff = compare(a, b);
  if (options.json)
    std::cout << inert_json(json_text(diff_json(diff), 2)) << '\n';
  else
    print_text(std::cout, diff_text(diff, options.a, options.b, Style::of_stdout(), columns_of_stdout()));
  return diff.equal() ? ExitCode::held : ExitCode::failed;
}

}  // namespace

void add_diff(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<DiffOptions>();
  command.add_option("A", options->a, "A trace, as `run --trace` writes it")->required();
  command.add_option("B", options->b, "The trace to compare it with")->required();
  command.add_flag("--json", options->json, "Print the difference as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether diff a.jsonl b.jsonl\n"
      "  bellwether diff a.jsonl b.jsonl --json | jq .differs    the names of the fields that differ\n"
      "Differences between the headers are shown, but do not count. The field phi_milli is not compared.\n"
      "Exit codes: 0 all records are equal, 1 they differ, 2 bad usage, or not a trace of this version.");
  command.callback([options, &invocation] { invocation.exit_code = diff(*options); });
}

}  // namespace tools
