// The commands: cmd_<name>.cpp has the flags of a command and the function that runs it. Results go to stdout, all else
// to stderr.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/cli/exit_code.hpp"

namespace CLI {
class App;
}
namespace sim {
struct Scenario;
}

namespace tools {

struct Invocation {
  std::vector<std::string> arguments;   // the name of the program first
  std::string program;                  // as it was called, for the command that repeats a run
  ExitCode exit_code = ExitCode::held;  // set when the command has run
};

// Each adds flags to its command, and a callback that runs it; that throws BadInput. REQUIRES: `invocation` outlives
// the command.
void add_bench(CLI::App& command, Invocation& invocation);
void add_check(CLI::App& command, Invocation& invocation);
void add_city(CLI::App& command, Invocation& invocation);
void add_client(CLI::App& command, Invocation& invocation);
void add_compare(CLI::App& command, Invocation& invocation);
void add_completion(CLI::App& command, Invocation& invocation);
void add_diff(CLI::App& command, Invocation& invocation);
void add_explain(CLI::App& command, Invocation& invocation);
void add_export(CLI::App& command, Invocation& invocation);
void add_fuzz(CLI::App& command, Invocation& invocation);
void add_grade(CLI::App& command, Invocation& invocation);
void add_history(CLI::App& command, Invocation& invocation);
void add_tail(CLI::App& command, Invocation& invocation);
void add_keygen(CLI::App& command, Invocation& invocation);
void add_live(CLI::App& command, Invocation& invocation);
void add_logs(CLI::App& command, Invocation& invocation);
void add_maelstrom(CLI::App& command, Invocation& invocation);
void add_manual(CLI::App& command, Invocation& invocation);
void add_node(CLI::App& command, Invocation& invocation);
void add_remove(CLI::App& command, Invocation& invocation);
void add_replay(CLI::App& command, Invocation& invocation);
void add_run(CLI::App& command, Invocation& invocation);
void add_schema(CLI::App& command, Invocation& invocation);
void add_shrink(CLI::App& command, Invocation& invocation);
void add_status(CLI::App& command, Invocation& invocation);
void add_submit(CLI::App& command, Invocation& invocation);
void add_validate(CLI::App& command, Invocation& invocation);
void add_view(CLI::App& command, Invocation& invocation);

// Lets the programs run that scenarios test (tools/maelstrom/test_programs.hpp). `program`: a command line in place of
// theirs; "": none. The first build, which lacks all that and cannot replay `steps:`, builds the rest and starts the
// whole program in its place. `store`: the folder for their logs and histories. Throws BadInput.
void load_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, const Invocation& invocation,
                   const std::string& store = "");

// For a command that does not read its arguments here: `callback` runs whatever they are.
void pass_arguments_on(CLI::App& command, std::function<void()> callback);

}  // namespace tools
