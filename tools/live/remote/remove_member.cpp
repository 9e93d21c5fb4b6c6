#include "tools/live/remote/remove_member.hpp"

#include <boost/asio/io_context.hpp>
#include <iostream>
#include <thread>

#include "net/client/line_call.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "sim/base/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"

namespace tools {
namespace {

constexpr core::Duration kRemovalTimeout = core::Duration::s(15);
constexpr core::Duration kNoticeInterval = core::Duration::s(5);
constexpr std::chrono::milliseconds kRemovalInterval{200};

class Removal {
 public:
  explicit Removal(const RemoveOptions& options) : options_{options} {}

  ExitCode run() {
    while (!nodes_.empty() && net::machine_time() < end_ && denials_ < nodes_.size()) {
      if (const std::optional<ExitCode> outcome = ask_once()) return *outcome;
      std::this_thread::sleep_for(kRemovalInterval);  // a node answers at once, and only tells how far it is
    }
    return give_up();
  }

 private:
  // Empty if the node does not answer as one does.
  Json call(const Json& request) {
    boost::asio::io_context io;
    Json answer;
    const auto on_answer = [&](const net::LineCall::Answer& line) {
      answer = net::parse_received(line.line);
      if (!line.error.empty() && !requested_) problem_ = net::text_of(node_) + ": " + line.error;
      if (line.denied) problem_ += "; give the group's --key, and its --group";
      denials_ = line.denied ? denials_ + 1 : 0;
    };
    net::LineCall::begin(io, node_, request.dump(), on_answer, credentials_.get());
    io.run();
    return answer.is_object() ? answer : Json::object();
  }

  // Empty unless the member says that it has diverged. Just after its start, the others take it for dead.
  [[nodiscard]] std::string lost_events(const Json& status) const {
    constexpr core::Duration kPatience = core::Duration::s(1);
    for (const Json& peer : status.value("peers", Json::array())) {
      const std::string id = net::text_or_empty(peer, "id");
      if (net::text_or_empty(peer, "name") != options_.name && id != options_.name) continue;
      LineSocket member{options_.contact.group, options_.contact.key, credentials_};
      const std::optional<NodeList::Endpoint> address = address_of(peer);
      if (!address || !member.connect(*address, kPatience)) continue;
      const Json own = member.ask({{"type", "STATUS"}}, kPatience);
      if (own.contains("diverged") && net::text_or_empty(own["node"], "id") == id)
        return net::text_or_empty(own, "trouble");
    }
    return "";
  }

  std::optional<ExitCode> ask_once() {
    const bool knew_member = std::exchange(knows_member_, false);
    if (!knew_member) node_ = nodes_.next();
    const Json status = call({{"type", "STATUS"}});
    if (status.empty() || !nodes_.learn(status).empty()) return std::nullopt;
    nodes_.on_reached(node_);
    if (const std::string lost = std::exchange(has_asked_member_, true) ? "" : lost_events(status); !lost.empty()) {
      problem_ = "it runs, and " + lost;
      return give_up();
    }
    const Json answer = call({{"type", "REMOVE"},
                              {"group", options_.contact.group},
                              {"node", id_.empty() ? options_.name : id_},
                              {"keep_history", keeps_history_}});
    const std::string type = net::text_or_empty(answer, "type"), reason = net::text_or_empty(answer, "reason");
    const bool has_leader = status.value("leader", Json()).is_string();
    if (type == "REMOVING") {
      id_ = net::text_or_empty(answer, "id");
      knows_member_ = true;
      const std::string needs = net::text_or_empty(answer, "needs");
      problem_ = has_leader
                     ? "the voters that would be left cannot go on by themselves" + (needs.empty() ? "" : ": " + needs)
                     : "no leader is known, so no quorum of the voters can be reached";
    }
    requested_ |= type == "REMOVING" || type.empty();
    if (answer.contains("waits_for"))
      on_waiting(net::text_or_empty(answer, "waits_for"), answer.value("holds_history", Json()) == true);
    if (answer.contains("loses")) loses_ = net::text_or_empty(answer, "loses");
    if (type == "REMOVED" && !knew_member && !has_leader) {
      problem_ = "no leader is known, which could tell whether it votes";
    } else if (type == "REMOVED" && !requested_ && waits_for_.empty() && answer.value("running", Json()) == true) {
      problem_ = "it is joining, and has no vote to lose yet; stop its process, or try again later";
    } else if (type == "REMOVED" || (knew_member && reason.ends_with("no member named " + id_))) {
      if (!loses_.empty()) std::cerr << inert_text(loses_) << '\n';
      std::cout << options_.name << " has no vote any more\n";
      return ExitCode::held;
    }
    if (type != "ERROR" || answer.contains("closed")) return std::nullopt;
    problem_ = reason;
    return give_up();
  }

  // The time begins anew as long as the copy advances. By its end, earlier requests have expired.
  void on_waiting(const std::string& why, bool holds_history) {
    const core::Instant now = net::machine_time();
    if (std::exchange(waits_for_, why) != why) end_ = now + kRemovalTimeout;
    if (now >= next_notice_) {
      std::cerr << "waiting: " << inert_text(why) << '\n';
      next_notice_ = now + kNoticeInterval;
    }
    keeps_history_ |= holds_history;
    problem_ =
        why + (keeps_history_ && !holds_history ? "; bring it back or, to do without those, run this again" : "");
    requested_ = false;
  }

  [[nodiscard]] ExitCode give_up() const {
    if (requested_)
      std::cerr << "it is uncertain whether " << options_.name << " will be removed: " << inert_text(problem_)
                << ". The request may still take effect; `status` shows the voters\n";
    else
      std::cerr << options_.name << " is not removed: " << inert_text(problem_) << '\n';
    return ExitCode::failed;
  }

  const RemoveOptions& options_;
  NodeList nodes_{options_.contact};
  const std::shared_ptr<net::Credentials> credentials_ = credentials_of(options_.contact);
  core::Instant end_ = net::machine_time() + kRemovalTimeout, next_notice_;
  NodeList::Endpoint node_;
  std::string waits_for_, loses_;  // as a node has last said
  std::string problem_ = "no node of group " + options_.contact.group + " answers";
  std::string id_;           // once known: a newcomer may get the name and the place between two requests
  std::size_t denials_ = 0;  // in a row
  // The member alone has had events, so this run does not remove it even if it falls silent.
  bool keeps_history_ = false;
  bool has_asked_member_ = false;  // itself
  bool knows_member_ = false;      // that node does
  bool requested_ = false;         // some node may have taken the request
};

}  // namespace

ExitCode remove_member(const RemoveOptions& options) {
  return Removal{options}.run();
}

}  // namespace tools
