// The flags of `backup`.
#include <memory>

#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/backup/take_backup.hpp"

namespace tools {

void add_backup(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<BackupOptions>();
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to ask; the other members are found through them");
  command
      .add_option("-o,--out", options->file,
                  "The backup; - for stdout. An existing file is replaced once the new one is complete")
      ->type_name("FILE")
      ->required();
  add_contact_flags(command, options->contact);
  add_duration(command, "--timeout", options->timeout,
               "How long to look for a node, and to wait for an answer (default: 15s)");
  command.footer(
      "Example:\n"
      "  bellwether backup --to 127.0.0.1:7001 -o monday.backup\n"
      "The backup has every event that was acknowledged before it began: the state of the applications, and the\n"
      "history that `tail` reads. The group keeps running, and needs a quorum.\n"
      "Exit codes: 0 the file is complete and synced, 1 no backup was made, 2 bad usage or it cannot be written.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    invocation.exit_code = take_backup(*options);
  });
}

}  // namespace tools
