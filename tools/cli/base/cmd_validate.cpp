// `validate`: checks scenario files without running them.
#include <iostream>
#include <memory>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/memory_need.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/style.hpp"
#include "tools/base/terminal.hpp"
#include "tools/cli/base/commands.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/base/parts.hpp"

namespace tools {
namespace {

void check_patterns_of(const sim::Scenario& scenario, const Parts& parts) {
  try {
    parts.check_patterns(scenario);
  } catch (const BadInput& wrong) {
    throw BadInput(with_variant(scenario.file, scenario) + ": " + wrong.what());
  }
}

// A line for each variant. Throws BadInput.
std::string validate_file(const std::string& file, const Parts& parts) {
  std::string warnings;
  const std::vector<sim::Scenario> variants = load_scenarios({file}, {}, &warnings);
  for (const sim::Scenario& scenario : variants) {
    check_patterns_of(scenario, parts);
    if (const std::string problem = memory_problem(scenario); !problem.empty())
      warnings += with_variant(scenario.file, scenario) + ": warning: " + problem + '\n';
  }
  print_text(std::cerr, warnings);
  std::string lines;
  for (const sim::Scenario& scenario : variants) {
    const bool lacks_program = has_clients(scenario) && scenario.test->program.empty();
    lines += with_variant(scenario.file, scenario) + ": fine: " + sim::counted(scenario.group.size(), "node") + ", " +
             sim::show(scenario.duration) + ", " + sim::counted(scenario.faults.size(), "fault") +
             (lacks_program ? "; name the program to test with `run --program`" : "") +
             (warnings.empty() ? "" : "; but see the warnings") + '\n';
  }
  return lines;
}

ExitCode validate(const std::vector<std::string>& files, const Parts& parts) {
  std::string valid;
  ExitCode code = ExitCode::held;
  for (const std::string& file : files) {
    try {
      valid += validate_file(file, parts);
    } catch (const BadInput& wrong) {
      print_text(std::cerr, std::string{wrong.what()} + '\n');
      code = ExitCode::bad_input;
    }
  }
  print_text(code == ExitCode::held ? std::cout : std::cerr, valid);  // bad input leaves stdout empty
  return code;
}

}  // namespace

void add_validate(CLI::App& command, Invocation& invocation) {
  const auto files = std::make_shared<std::vector<std::string>>();
  command.add_option("FILE", *files, "Scenario files (YAML)")->required();
  command.footer(
      "Examples:\n"
      "  bellwether validate scenarios/*.yaml\n"
      "Prints every error with its line and column, or the key of a wrong pattern. Warns of what can have no effect,\n"
      "such as an event at a node that is down then.\n"
      "Exit codes: 0 all files are valid, with warnings or without, 2 one is not.");
  command.callback([files, &invocation] { invocation.exit_code = validate(*files, invocation.parts); });
}

}  // namespace tools
