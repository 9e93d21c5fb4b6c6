// The flags of `run`.
#include "tools/cli/base/cmd_run.hpp"

#include <algorithm>
#include <memory>

#include "core/group/names.hpp"
#include "tools/cli/base/commands.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/base/parts.hpp"
#include "tools/runs/runner/run_scenarios.hpp"

namespace tools {
namespace {

void check_calls_flag(const sim::Scenario& scenario, const std::string& node) {
  if (node.empty()) return;
  if (!scenario.test)
    wrong_usage("--calls prints the system calls of programs, and this scenario tests none; use --trace");
  if (!core::member_named(scenario.group, node))
    wrong_usage("--calls: there is no node " + node + "; name one, such as " + scenario.group.members.front().name);
}

}  // namespace

void add_scenario_flags(CLI::App& command, RunOptions& options) {
  command.add_option("FILE", options.files, "Scenario files (YAML); - is stdin")->required();
  const auto read_seed = [&options](const std::string& flag, const std::string& text) {
    if (text.find("..") != std::string::npos) wrong_usage(flag + " takes one seed; for a range, write --seeds " + text);
    options.seed = whole_number(flag, text, 0, UINT64_MAX);
  };
  CLI::Option* seed = add_flag_with(command, "--seed", "N", "Override the file's seed", read_seed);
  add_flag_with(
      command, "--seeds", "A..B", "Every seed from A to B, both included",
      [&options](const std::string& flag, const std::string& text) { options.seeds = seed_range(flag, text); })
      ->excludes(seed);
  command.add_option("--trace", options.trace, "Write every record as JSON Lines; needs exactly one run")
      ->type_name("OUT");
  add_result_flags(command, options);
  add_set_flag(command, options.overrides);
  command.add_flag("--details", options.details, "Also print the whole story, all figures, and what each rule judged");
  command.add_flag("--json", options.json, "Print the verdicts as one JSON document");
}

void add_result_flags(CLI::App& command, RunOptions& options) {
  command
      .add_option("--report", options.report,
                  "Write an HTML page that shows the run; for several runs, their statistics")
      ->type_name("OUT.html");
  command.add_option("--junit", options.junit, "Write the results as JUnit XML, for CI")->type_name("FILE");
  command.add_option("--csv", options.csv, "Write a row for each run, for plots and for `compare`")->type_name("FILE");
}

void add_store_flag(CLI::App& command, RunOptions& options) {
  command
      .add_option("--store", options.store,
                  "Keep the logs, the files and the history of each run of programs or servers here")
      ->type_name("DIR");
}

void add_run(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<RunOptions>();
  options->program = invocation.program;
  add_scenario_flags(command, *options);
  add_threads(command, options->threads);
  add_program_flag(command, options->tested);
  add_store_flag(command, *options);
  command.add_flag("--twice", options->twice,
                   "Run each seed twice; fail, and show the first difference, if they differ");
  command
      .add_option("--calls", options->calls, "Print the system calls of this node's programs; needs exactly one run")
      ->type_name("NODE")
      ->excludes("--json");
  command.footer(
      "Examples:\n"
      "  bellwether run scenarios/leader-crash.yaml                     one run, with its timeline\n"
      "  bellwether run scenarios/*.yaml --seeds 1..200 -j 2            many runs, one line for each file\n"
      "  bellwether run scenarios/leader-crash.yaml --trace run.jsonl   every record of the run\n"
      "  bellwether run scenarios/leader-crash.yaml --report run.html   an interactive page\n"
      "  bellwether run scenarios/leader-crash.yaml --json | jq .       for scripts\n"
      "  bellwether run my.yaml --seeds 1..1000 --report times.html     percentiles and plots\n"
      "  bellwether run my.yaml --set nodes=7 --trace - | wc -l         overrides a value; - is stdout\n"
      "  bellwether run test.yaml --program 'python3 mine.py'           tests your program\n"
      "  bellwether run scenarios/servers/bully.yaml --store logs       tests real servers, and keeps their output\n"
      "Exit codes: 0 all passed, 1 an invariant or expectation failed, 2 bad usage or input, 130 interrupted.");
  command.callback([options, &invocation] {
    std::vector<sim::Scenario> scenarios = load_to_run(*options);
    if (!options->store.empty() &&
        std::ranges::none_of(scenarios, [](const auto& one) { return one.test.has_value(); }))
      wrong_usage("--store keeps the logs and histories of programs, and no scenario tests one; use --trace");
    for (const sim::Scenario& scenario : scenarios) check_calls_flag(scenario, options->calls);
    invocation.parts.attach_programs(scenarios, *options);
    invocation.exit_code = run_scenarios(scenarios, *options, invocation.parts.runner(options->twice));
  });
}

}  // namespace tools
