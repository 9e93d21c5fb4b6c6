// `submit`: submits each line of stdin as an event to a live group.
#include <unistd.h>

#include <iostream>
#include <memory>

#include "tools/cli/address_flags.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/submitter.hpp"

namespace tools {
namespace {

ExitCode submit(const SubmitOptions& options) {
  NodeList nodes{options.contact};
  if (nodes.empty()) {
    std::cerr << none_found(options.contact);
    return ExitCode::failed;
  }
  return Submitter(options, std::move(nodes), STDIN_FILENO).run();
}

}  // namespace

void add_submit(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<SubmitOptions>();
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to submit to; the next one if one dies");
  add_contact_flags(command, options->contact);
  command.add_option("--type", options->type, "The type of the events (default: message)")->type_name("TYPE");
  command
      .add_option("--client", options->client,
                  "A name for this input: if it is submitted again under the same name, the group orders no line "
                  "twice; see below for the limits")
      ->type_name("NAME");
  command.add_flag("--chain", options->chain, "Each event depends on the one before it");
  add_duration(command, "--timeout", options->timeout,
               "Treat a node as failed if it does not answer within this time (default: 30s)");
  command.add_flag("--json", options->json, "Print one JSON object for each event");
  command.footer(
      "Examples:\n"
      "  seq 1000 | bellwether submit --to 127.0.0.1:7001,127.0.0.1:7002\n"
      "  echo hello | bellwether submit --discovery beacon --json\n"
      "The payload of an event is the unchanged line, up to 1 MiB: the CR of a CRLF is kept (`tr -d '\\r'` drops it).\n"
      "Prints the id and the sequence number of each event when a quorum has stored it; the number is - if the node\n"
      "was disconnected and only knows that the event has one. When a node dies, is frozen for a second, is cut off,\n"
      "or is silent for --timeout, its events go to the next node; none is ordered twice. If no node can be reached\n"
      "for 15 s, or none serves for a --timeout each, they are uncertain: they may be in the order or not.\n"
      "If the application replies to an event, its result follows as JSON.\n"
      "The group remembers each name of --client for good, but only a limited number of replies. A line whose\n"
      "reply was forgotten is not ordered again, but printed as `submitted before`. Another input under a used\n"
      "name fails, and none of its lines is ordered (tools/docs/consuming.md).\n"
      "Exit codes: 0 all were acknowledged; 1 one was rejected, is uncertain, or is a kv.* operation that was not\n"
      "applied; 2 bad usage; 130 interrupted.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    invocation.exit_code = submit(*options);
  });
}

}  // namespace tools
