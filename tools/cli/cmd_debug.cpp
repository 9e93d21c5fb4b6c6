// The flags of `debug`.
#include "tools/base/interrupt.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/programs/debug/debug_run.hpp"

namespace tools {

void add_debug(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<DebugOptions>();
  command.add_option("FILE", options->file, "A scenario of programs or servers")->required();
  command.add_option("COMMAND", options->command, "After --: runs in the node's directory, with {pid} and {dir}");
  command.add_option("--node", options->node, "The node to look at (default: that of the failure, or else all)")
      ->type_name("NODE");
  add_duration(command, "--at", options->at, "Stop at this virtual time (default: at the first violation or crash)");
  add_number(command, "--record", options->record, {0, UINT32_MAX - 1},
             "Stop in the call that made this record, which `explain` shows as [N]");
  command.add_flag("--all", options->unabridged, "Show all stacks, with the frames of libraries");
  add_number(command, "--seed", options->seed, {}, "Override the file's seed");
  add_set_flag(command, options->overrides);
  add_program_flag(command, options->tested);
  command.footer(
      "Examples:\n"
      "  bellwether debug failing.yaml                        the stack of the call that completed the failure\n"
      "  bellwether debug failing.yaml --node n2 --at 4.5s    another node, earlier\n"
      "  bellwether debug failing.yaml -- gdb -p {pid}        variables and memory\n"
      "  bellwether debug failing.yaml --at 3s -- bash        a shell among the node's files\n"
      "The run does not go on afterwards (tools/docs/debugging.md).\n"
      "Exit codes: 0 the threads were shown, 2 bad usage or input, 130 interrupted; with COMMAND, its own.");
  command.callback([options, &invocation] {
    try {
      invocation.exit_code = static_cast<ExitCode>(debug_run(*options));
    } catch (const CutShort&) {
      invocation.exit_code = ExitCode::interrupted;
    }
  });
}

}  // namespace tools
