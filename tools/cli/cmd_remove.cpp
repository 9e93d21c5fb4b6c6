// The flags of `remove`.
#include <memory>

#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/remote/remove_member.hpp"

namespace tools {

void add_remove(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<RemoveOptions>();
  command.add_option("NAME", options->name, "The member to remove, as `status` names it, or its id")->required();
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to ask; the next one if one does not answer");
  add_contact_flags(command, options->contact);
  command.footer(
      "Example:\n"
      "  bellwether remove n4 --to 127.0.0.1:7001\n"
      "The member may be dead: then it no longer counts, and a smaller group can lose further nodes. This needs a\n"
      "quorum of the voters, and the voters that are left must be able to make progress. A removed node stops when it\n"
      "learns of it; if it is started again, it rejoins. A running member stays until the others have copied the\n"
      "events that only it has. This command needs the group's --key, unless the nodes use your local one.\n"
      "Exit codes: 0 it has no vote any more, 1 it is not removed after 15 s without progress, or that is uncertain,\n"
      "2 bad usage.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    invocation.exit_code = remove_member(*options);
  });
}

}  // namespace tools
