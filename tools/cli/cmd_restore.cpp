// The flags of `restore`.
#include <memory>

#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/backup/restore.hpp"

namespace tools {

void add_restore(CLI::App& command, Invocation& /*invocation*/) {
  const auto options = std::make_shared<RestoreOptions>();
  command.add_option("FILE", options->source, "A backup, - for stdin, or the data directory of a stopped member")
      ->required();
  command.add_option("--data", options->data, "The directory of the first member: new or empty")
      ->type_name("DIR")
      ->required();
  command.footer(
      "Examples:\n"
      "  bellwether restore monday.backup --data /tmp/new\n"
      "  bellwether restore /tmp/n1 --data /tmp/new        the majority is permanently lost, and n1 has survived\n"
      "Then start `bellwether node` with that directory, under any id. It is the only voter of a new group, which\n"
      "refuses the old members. Further members join it with empty directories.\n"
      "Exit codes: 0 the directory is ready, 2 bad usage or input, and nothing was changed.");
  command.callback([options] { restore(*options); });
}

}  // namespace tools
