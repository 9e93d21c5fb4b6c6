// `explain`: why a scenario fails.
#include <algorithm>
#include <iostream>
#include <memory>

#include "sim/base/text/json.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/cli/base/commands.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/base/help_list.hpp"
#include "tools/cli/base/parts.hpp"
#include "tools/runs/explain/explain_report.hpp"
#include "tools/runs/report/diff_report.hpp"

namespace tools {

namespace {

struct ExplainOptions {
  std::string file;
  std::optional<std::uint64_t> seed;  // beats the file's
  std::vector<std::string> overrides;
  bool json = false;
  std::string program;  // as it was called
  std::string tested;   // in place of the scenario's `program`; "": none
};

ExitCode explain_failure(const ExplainOptions& options, const Parts& parts) {
  std::vector<sim::Scenario> scenarios{load_scenario(options.file, options.overrides)};
  RunOptions run;
  run.tested = options.tested;
  parts.attach_programs(scenarios, run);
  if (sim::node_traits(scenarios.front()).are_processes || scenarios.front().command_launcher)
    catch_interrupts();  // else they leave their files behind
  const Job job{&scenarios.front(), options.seed.value_or(scenarios.front().seed), Mode::sim, options.tested};
  std::vector<Explanation> explanations = explain(*job.scenario, job.seed);
  const auto failure = std::ranges::find(explanations, false, &Explanation::declared);
  if (failure != explanations.end() && !failure->threads.empty())
    if (const auto advice = parts.advice_on_model(*job.scenario, job.seed)) failure->breach += "\n  " + *advice;
  if (options.json) {
    const Json json = explanations_json(explanations, job, options.program);
    std::cout << inert_json(json_text(json, 2)) << '\n';
  } else {
    print_text(std::cout,
               explanations_text(explanations, job, options.program, Style::of_stdout(), columns_of_stdout()));
  }
  return failure == explanations.end() ? ExitCode::held : ExitCode::failed;
}

}  // namespace

void add_explain(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ExplainOptions>();
  options->program = invocation.program;
  command.add_option("FILE", options->file, "A scenario file that fails")->required();
  add_number(command, "--seed", options->seed, {}, "Override the file's seed");
  add_set_flag(command, options->overrides);
  add_program_flag(command, options->tested);
  command.add_flag("--json", options->json, "Print the explanations as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether explain failing.yaml\n"
      "Exit codes: 0 no invariant or expectation is violated, 1 one is, 2 bad usage or input.");
  command.footer([] {
    return help_list(
        "Invariants of the built-in protocol. Programs and servers are checked for some of them "
        "(tools/docs/verdicts.md):",
        sim::kInvariantRules, [](const sim::Rule& invariant) { return std::string{invariant.meaning}; });
  });
  command.callback([options, &invocation] {
    try {
      invocation.exit_code = explain_failure(*options, invocation.parts);
    } catch (const CutShort&) {
      invocation.exit_code = ExitCode::interrupted;
    }
  });
}

}  // namespace tools
