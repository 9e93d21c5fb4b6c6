#include "tools/remote/remove_member.hpp"

#include <boost/asio/io_context.hpp>
#include <iostream>
#include <thread>

#include "net/client/line_call.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "sim/text/json.hpp"
#include "tools/remote/find_nodes.hpp"

namespace tools {
namespace {

constexpr core::Duration kRemovalTimeout = core::Duration::s(15);
constexpr std::chrono::milliseconds kRemovalInterval{200};

// The node's answer; null if it does not answer as a node does. `problem` gets the reason, if one is known.
Json ask_for_removal(const boost::asio::ip::tcp::endpoint& node, const RemoveOptions& options, const std::string& id,
                     net::Credentials* credentials, std::string& problem) {
  boost::asio::io_context io;
  Json answer;
  const Json request{{"type", "REMOVE"}, {"group", options.contact.group}, {"node", id.empty() ? options.name : id}};
  const auto on_answer = [&](const net::LineCall::Answer& line) {
    answer = net::parse_received(line.line);
    if (!line.error.empty()) problem = net::text_of(node) + ": " + line.error;
  };
  net::LineCall::begin(io, node, request.dump(), on_answer, credentials);
  io.run();
  return answer.is_object() ? answer : Json();
}

}  // namespace

ExitCode remove_member(const RemoveOptions& options) {
  const auto nodes = NodeList{options.contact}.all();
  const auto credentials = credentials_of(options.contact);
  std::string problem = "no node of group " + options.contact.group + " answers";
  std::string id;  // once known: a newcomer may get the name and the place between two requests
  const core::Instant end = net::machine_time() + kRemovalTimeout;
  for (std::size_t next = 0, knows_member = SIZE_MAX; !nodes.empty() && net::machine_time() < end;) {
    const Json answer = ask_for_removal(nodes[next % nodes.size()], options, id, credentials.get(), problem);
    const std::string type = answer.is_null() ? "" : answer.value("type", "");
    if (type == "REMOVING") id = net::text_or_empty(answer, "id"), knows_member = next;
    const bool replaced =
        knows_member == next && net::text_or_empty(answer, "reason").ends_with("no member named " + id);
    if (type == "REMOVED" || replaced) {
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

}  // namespace tools
