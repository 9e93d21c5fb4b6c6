// `bench`: runs the benchmark suites.
#include <algorithm>
#include <array>
#include <iostream>
#include <memory>
#include <sstream>

#include "tools/cli/bench_compare.hpp"
#include "tools/cli/bench_report.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/scenario/scenario_files.hpp"

namespace tools {
namespace {

struct BenchOptions {
  std::string filter;       // a regular expression that the name of a benchmark contains; "": all
  double min_time_s = 0.5;  // of CPU, for each that is repeated
  std::string before;       // a file with earlier results; "": none
  bool json = false;
};

// False: one of them failed.
bool run_benchmarks(const std::string& filter, std::ostream& out, bool json) {
  BenchReport report(out, Style::of_stdout(), json);
  std::ostringstream complaint;
  report.SetErrorStream(&complaint);
  if (benchmark::RunSpecifiedBenchmarks(&report, filter) == 0)
    throw BadInput("bellwether: bench: " + complaint.str() + "see `bellwether bench --help`");
  return report.complete();
}

ExitCode compare_with_before(const BenchOptions& options) {
  bool complete = true;
  const auto figures_of = [&](const std::string& filter) {
    std::ostringstream json;
    complete = run_benchmarks(filter, json, true) && complete;
    return bench_figures(json.str(), "");
  };
  const auto again = [&](const std::string& name) {
    return figures_of('^' + name + "(/manual_time|/iterations:1)*$").front();  // the library adds these
  };
  const BenchFigures before = bench_figures(read_file(options.before), options.before);
  const std::vector<BenchChange> changes = compare_benchmarks(before, figures_of(options.filter), again);
  std::cout << (options.json ? changes_json(changes).dump(2) + '\n' : changes_text(changes, Style::of_stdout()));
  return complete && std::ranges::none_of(changes, &BenchChange::slower) ? ExitCode::held : ExitCode::failed;
}

ExitCode measure(const BenchOptions& options) {
  std::string program = "bellwether", min_time = "--benchmark_min_time=" + std::to_string(options.min_time_s);
  std::array<char*, 3> arguments{program.data(), min_time.data(), nullptr};
  int count = 2;
  benchmark::Initialize(&count, arguments.data());
  if (!options.before.empty()) return compare_with_before(options);
  return run_benchmarks(options.filter, std::cout, options.json) ? ExitCode::held : ExitCode::failed;
}

}  // namespace

void add_bench(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<BenchOptions>();
  command.add_option("--filter", options->filter, "Only benchmarks whose name contains this regular expression")
      ->type_name("RE");
  add_flag_with(command, "--min-time", "S", "Measure each benchmark for at least S CPU seconds; 0.5 if left out",
                [options](const std::string& flag, const std::string& text) {
                  options->min_time_s = decimal_number(flag, text, "seconds");
                });
  command.add_option("--compare", options->before, "Say what is slower than in FILE, which --json has printed before")
      ->type_name("FILE");
  command.add_flag("--json", options->json, "Print the results as one JSON document");
  command.footer(
      "Suites: queue, simulator, fuzz, ordering (up to a million events), detector, causal, log, snapshot,\n"
      "trace, recording, live\n"
      "Examples:\n"
      "  bellwether bench                                     all; about three minutes\n"
      "  bellwether bench --filter 'queue|simulator/nodes:50' some\n"
      "  bellwether bench --filter ordering --json | jq .     for programs\n"
      "  bellwether bench --compare before.json               what a change has made slower\n"
      "Exit codes: 0 all were measured, 1 one failed or is slower, 2 bad usage.");
  command.callback([options, &invocation] { invocation.exit_code = measure(*options); });
}

}  // namespace tools
