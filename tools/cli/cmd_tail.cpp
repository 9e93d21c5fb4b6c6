// `tail`: prints the delivered events of a live group.
#include <iostream>
#include <memory>
#include "tools/cli/address_flags.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/remote/consumer.hpp"
#include "tools/remote/find_nodes.hpp"

namespace tools {

void add_tail(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<TailOptions>();
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to read from; they name the rest of the group");
  add_number(command, "--from", options->from, {0, UINT64_MAX}, "The first event; if left out, the oldest that is kept")
      ->type_name("SEQ");
  add_number(command, "--count", options->count, {1, UINT64_MAX}, "End after so many events");
  command
      .add_option(
          "--cursor", options->cursor,
          "Keeps the number of the next event, and in FILE.check of which history; if it exists, it replaces --from")
      ->type_name("FILE");
  add_contact_flags(command, options->contact);
  command.footer(
      "Examples:\n"
      "  bellwether tail --to 127.0.0.1:7001 --from 1\n"
      "  bellwether tail --to 127.0.0.1:7001 --cursor seen >> events.jsonl     goes on where it was\n"
      "Prints {\"seq\", \"id\", \"type\", \"payload\"} for each event, in order and without gaps, and waits for more.\n"
      "The group's own entries are among them; their ids begin with @. A payload that is not UTF-8 is a list of\n"
      "bytes. Events of dispatch and of the key-value store also have \"data\": their payload as JSON.\n"
      "If a node fails, another one is asked. After kill -9, --cursor may repeat the last events.\n"
      "Exit codes: 0 all of --count were printed, 1 no node answers at first, none has the next event any more\n"
      "(see `node --history`), or the group has another history than the cursor, 2 bad usage, 130 interrupted.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    NodeList nodes{options->contact};
    if (nodes.empty()) std::cerr << none_found(options->contact);
    invocation.exit_code = nodes.empty() ? ExitCode::failed : Consumer(*options, std::move(nodes)).run();
  });
}

}  // namespace tools
