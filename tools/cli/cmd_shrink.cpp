// The flags of `shrink`.
#include <iostream>
#include <memory>

#include "tools/base/interrupt.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/search/fuzz/shrink_file.hpp"

namespace tools {

void add_shrink(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ShrinkOptions>();
  options->program = invocation.program;
  command.add_option("FILE", options->file, "A scenario file that fails")->required();
  command
      .add_option("-o,--out", options->out,
                  "The file to write (default: NAME-min.yaml beside FILE, or the next free name)")
      ->type_name("OUT");
  add_number(command, "--seed", options->seed, {}, "Override the file's seed");
  add_duration(command, "--time", options->time,
               "Try all reductions, within this real time (default: a fixed amount of work)");
  add_threads(command, options->threads);
  add_set_flag(command, options->overrides);
  add_program_flag(command, options->tested);
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether shrink failing.yaml -o small.yaml\n"
      "  bellwether shrink failing.yaml --seed 17         as it fails with another seed\n"
      "  bellwether shrink failing.yaml --time 10m        for large scenarios\n"
      "The result violates the same invariant or expectation, and for the same reason. Without --time it does not\n"
      "depend on -j. When the time is up, or after Ctrl-C, the smallest scenario found so far is written.\n"
      "Ctrl-C during the first run of a program or server, before it has failed, writes nothing.\n"
      "Exit codes: 0 the scenario passes and nothing is written, 1 it fails and the small one is written, 2 bad\n"
      "usage or input, 130 interrupted.");
  command.callback([options, &invocation] {
    try {
      invocation.exit_code = shrink(*options);
    } catch (const CutShort&) {
      std::cerr << "bellwether: interrupted; nothing is written. --time ends the search with what it has found\n";
      invocation.exit_code = ExitCode::interrupted;
    }
  });
}

}  // namespace tools
