// `remove`: removes a member from a live group.
#include <boost/asio/io_context.hpp>
#include <iostream>
#include <memory>
#include <thread>

#include "net/discovery/line_call.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/runtime/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/cli/address_flags.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/discovery_flags.hpp"
#include "tools/node/find_nodes.hpp"
#include "tools/trace/json.hpp"

namespace tools {
namespace {

constexpr core::Duration kRemovalTimeout = core::Duration::s(15);
constexpr std::chrono::milliseconds kRemovalInterval{200};

struct RemoveOptions {
  ContactOptions contact;
  std::string name;
};

// The node's answer; null if it does not answer as a node does. `problem` gets the reason, if one is known.
Json ask_for_removal(const boost::asio::ip::tcp::endpoint& node, const RemoveOptions& options,
                     net::Credentials* credentials, std::string& problem) {
  boost::asio::io_context io;
  Json answer;
  const Json request{{"type", "REMOVE"}, {"group", options.contact.group}, {"node", options.name}};
  const auto on_answer = [&](const net::LineCall::Answer& line) {
    answer = net::parse_received(line.line);
    if (!line.error.empty()) problem = net::text_of(node) + ": " + line.error;
  };
  net::LineCall::begin(io, node, request.dump(), on_answer, credentials);
  io.run();
  return answer.is_object() ? answer : Json();
}

// Asks until the member is removed: one node after another, if one does not answer.
ExitCode remove_member(const RemoveOptions& options) {
  const auto nodes = find_nodes(options.contact);
  const auto credentials = credentials_of(options.contact);
  std::string problem = "no node of group " + options.contact.group + " answers";
  const core::Instant end = net::machine_time() + kRemovalTimeout;
  for (std::size_t next = 0; !nodes.empty() && net::machine_time() < end;) {
    const Json answer = ask_for_removal(nodes[next % nodes.size()], options, credentials.get(), problem);
    const std::string type = answer.is_null() ? "" : answer.value("type", "");
    if (type == "REMOVED") {
      std::cout << options.name << " has no vote any more\n";
      return ExitCode::held;
    }
    if (type == "ERROR" && !answer.value("closed", false)) {
      std::cerr << options.name << " is not removed: " << answer.value("reason", "") << '\n';
      return ExitCode::failed;
    }
    if (type != "REMOVING") {
      ++next;
    } else if (answer.value("leader", Json()).is_null()) {
      problem = "no leader is known, so no quorum of the voters can be reached";
    } else {
      problem = "the voters that would be left cannot go on by themselves: too many of them are away";
    }
    std::this_thread::sleep_for(kRemovalInterval);  // a node answers at once, and only tells how far it is
  }
  std::cerr << options.name << " is not removed: " << problem << '\n';
  return ExitCode::failed;
}

}  // namespace

void add_remove(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<RemoveOptions>();
  command.add_option("NAME", options->name, "The member to remove, as `status` names it, or its id")->required();
  add_endpoints(command, "--to", options->contact.nodes, "Nodes to ask; the next one if one does not answer");
  add_contact_flags(command, options->contact);
  command.footer(
      "Example:\n"
      "  bellwether remove n4 --to 127.0.0.1:7001\n"
      "The member may be dead: then it no longer counts, and a smaller group can lose further nodes. This needs a\n"
      "quorum of the voters, and the voters that are left must be able to go on. A removed node stops when it\n"
      "learns of it; if it is started again, it joins anew.\n"
      "Exit codes: 0 it has no vote any more, 1 it still has one after 15 s, 2 bad usage.");
  command.callback([options, &invocation, &command] {
    check_contact(command, options->contact);
    invocation.exit_code = remove_member(*options);
  });
}

}  // namespace tools
