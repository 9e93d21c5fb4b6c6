// The flags of `status`.
#include <memory>

#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/remote/show_status.hpp"

namespace tools {

void add_status(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<StatusOptions>();
  add_endpoints(command, "NODE", options->contact.nodes,
                "HOST:PORT of nodes to ask; the other members are found through them");
  add_contact_flags(command, options->contact);
  command.add_flag("--json", options->json, "Print all answers as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether status 127.0.0.1:7001\n"
      "  bellwether status --discovery beacon\n"
      "  bellwether status 127.0.0.1:7001 --json | jq '.nodes[].leader'\n"
      "Exit codes: 0 a node answered, 1 none did, or one has diverged or is of another group, 2 bad usage.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    invocation.exit_code = show_status(*options);
  });
}

}  // namespace tools
