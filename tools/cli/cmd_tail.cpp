// `tail`: prints the delivered events of a live group.
#include <iostream>
#include <memory>
#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/remote/consumer.hpp"
#include "tools/live/remote/find_nodes.hpp"

namespace tools {

void add_tail(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<TailOptions>();
  add_endpoints(command, "--to", options->contact.nodes,
                "Nodes to read from; the other members are found through them");
  add_number(command, "--from", options->from, {0, UINT64_MAX},
             "The first event (default: the oldest that any member has)")
      ->type_name("SEQ");
  add_number(command, "--count", options->count, {1, UINT64_MAX}, "Exit after this many events");
  command
      .add_option("--cursor", options->cursor,
                  "Store the next sequence number in FILE, and identify its history in FILE.check; an existing FILE "
                  "overrides --from")
      ->type_name("FILE");
  add_contact_flags(command, options->contact);
  command.footer(
      "Examples:\n"
      "  bellwether tail --to 127.0.0.1:7001 --from 1\n"
      "  bellwether tail --to 127.0.0.1:7001 --cursor seen >> events.jsonl     resumes where it stopped\n"
      "Prints {\"seq\", \"id\", \"type\", \"payload\"} for each event, in order and without gaps, and waits for more.\n"
      "The group's own entries are among them; their ids begin with @. A payload that is not UTF-8 is a list of\n"
      "bytes. Events of dispatch and of the key-value store also have \"data\": their payload as JSON.\n"
      "If a node fails, another one is asked. After kill -9, --cursor may repeat the last events.\n"
      "Exit codes: 0 all of --count were printed, 1 no node answers at first, none has the next event any more\n"
      "(see `node --history`), or the cursor belongs to a different history, 2 bad usage, 130 interrupted.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    NodeList nodes{options->contact};
    if (nodes.empty()) std::cerr << none_found(options->contact);
    invocation.exit_code = nodes.empty() ? ExitCode::failed : Consumer(*options, std::move(nodes)).run();
  });
}

}  // namespace tools
