// The flags of `replay`.
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/replay/replay_recordings.hpp"

namespace tools {

void add_replay(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<ReplayOptions>();
  options->program = invocation.program;
  command.add_option("RECORDING", options->recordings, "A directory of recordings, or some of its files")->required();
  command
      .add_option("-o,--out", options->out,
                  "The file for the group's scenario (default: replay.yaml in the directory, or the next free name)")
      ->type_name("OUT");
  command.add_flag("--node-only", options->node_only, "Do not replay the group");
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Every recorded node runs again with the same inputs at the same times, and each output is compared. Then the\n"
      "simulator runs the group, in a scenario in which every message arrives when it did, and checks all invariants.\n"
      "The scenario is written for `run`, `shrink` and `explain`. If `live` wrote the directory, it also has the\n"
      "faults and expectations of that run. For recordings of an older release, outputs are not compared where the\n"
      "protocol has changed.\n"
      "Examples:\n"
      "  bellwether replay recordings/                      all nodes and the group\n"
      "  bellwether replay recordings/n2.1.rec              one node, for one incarnation\n"
      "  bellwether replay recordings/ -o failure.yaml && bellwether shrink failure.yaml\n"
      "  bellwether replay recordings/ --json | jq .lives   for scripts\n"
      "Exit codes: 0 no difference, and the scenario passes; 1 an output differs, or the scenario fails; 2 bad usage\n"
      "or no recordings; 130 interrupted.");
  command.callback([options, &invocation] { invocation.exit_code = replay(*options); });
}

}  // namespace tools
