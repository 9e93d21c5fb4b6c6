// bellwether, the whole program.
#include "sim/programs/output/check_patterns.hpp"
#include "tools/cli/base/run_program.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/programs/grade/graded_run.hpp"
#include "tools/programs/launch/other_model.hpp"
#include "tools/programs/launch/second_run.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace {

void attach(std::vector<sim::Scenario>& scenarios, const tools::RunOptions& options) {
  tools::attach_programs(scenarios, options.tested, {.store = options.store, .calls_of = options.calls});
}

tools::Runner runner(bool twice) {
  return twice ? tools::run_twice : tools::confirming_failures();
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 2 && argv[1] == tools::kGradedRunFlag) tools::serve_graded_run();
  return tools::run_program(argc, argv,
                            {tools::kLaterCommands, attach, sim::check_patterns, runner, tools::advice_on_model});
}
