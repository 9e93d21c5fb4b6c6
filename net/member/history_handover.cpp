#include "net/member/history_handover.hpp"

#include <algorithm>

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

// A look takes up to 6 s, and the protocol then tries to remove the member for 15 s.
constexpr core::Duration kRequestLasts = core::Duration::s(21);

// False: the member has not answered.
bool read_held_events(const net::Json& status, HeldEvents& held) {
  try {
    held.read(status);
    return true;
  } catch (const net::BadValue&) {
    return false;
  }
}

bool is_about_to_remove(const net::Json& status, const std::string& place) {
  if (!status.is_object()) return false;
  const net::Json leavers = status.value("removing", net::Json::array());
  return std::any_of(leavers.begin(), leavers.end(), [&](const net::Json& one) { return one == place; });
}

}  // namespace

std::string HistoryHandover::request(core::Member leaver, std::function<void()> let_go) {
  Request& request = requests_[leaver];
  const core::Instant now = net::machine_time();
  const bool is_dead = leaver != runtime_.self && !runtime_.may_run(leaver);
  if (now - std::exchange(request.asked, now) > kRequestLasts || is_dead) request.waits_for.clear();
  if (is_dead) {
    let_go();
    return "";
  }
  std::string waits_for = request.waits_for;
  request.let_go = waits_for.empty() ? std::move(let_go) : nullptr;
  if (request.unanswered == 0) look(leaver);
  return waits_for;
}

net::Json HistoryHandover::leavers() const {
  net::Json names = net::Json::array();
  for (const auto& [member, request] : requests_) {
    const bool leaves = member == runtime_.self && runtime_.engine.node().parts().participation.leaving();
    if (leaves || net::machine_time() - request.asked <= kRequestLasts)
      names.push_back(runtime_.config.members[member].name);
  }
  return names;
}

void HistoryHandover::look(core::Member leaver) {
  Request& request = requests_[leaver];
  request.statuses = {{runtime_.self, own_status_()}};
  for (core::Member peer = 0; peer < membership_.peers().size(); ++peer) {
    if (peer == runtime_.self || runtime_.is_former(peer) || !runtime_.may_run(peer)) continue;
    request.statuses[peer] = nullptr;
    if (!runtime_.engine.node().parts().peers.links().hears(peer) || membership_.peers()[peer].address.host.empty())
      continue;
    ++request.unanswered;
    const auto on_answer = [this, &request, leaver, peer](const net::LineCall::Answer& answer) {
      request.statuses[peer] = net::parse_received(answer.line);
      if (--request.unanswered == 0) conclude(leaver);
    };
    net::LineCall::begin(io_, net::tcp_endpoint(membership_.peers()[peer].address), R"({"type":"STATUS"})",
                         lifetime_.guard(on_answer), credentials_);
  }
  if (request.unanswered == 0) conclude(leaver);
}

void HistoryHandover::conclude(core::Member leaver) {
  Request& request = requests_[leaver];
  request.waits_for = obstacle_to(leaver, std::exchange(request.statuses, {}));
  if (const auto let_go = std::exchange(request.let_go, nullptr); let_go && request.waits_for.empty()) let_go();
}

std::string HistoryHandover::obstacle_to(core::Member leaver, const std::map<core::Member, net::Json>& statuses) const {
  const core::MemberSet& voters = runtime_.engine.node().voters();
  HeldEvents own{.name = runtime_.named.members[leaver].name};
  const bool answers = statuses.contains(leaver) && read_held_events(statuses.at(leaver), own);
  std::vector<HeldEvents> others;
  for (const auto& [member, status] : statuses) {
    if (member == leaver) continue;
    const auto removes_it = [&, place = runtime_.config.members[member].name](const auto& one) {
      return is_about_to_remove(one.second, place);
    };
    others.push_back({.name = runtime_.named.members[member].name,
                      .stays = voters.has(member) && std::ranges::none_of(statuses, removes_it)});
    const bool is_ready = read_held_events(status, others.back()) && !status.contains("not_ready");
    // A silent leaver may have all that exists, and only a member that is ready knows how much that is.
    if (!answers)
      own.log_first = 1 + (own.last = std::max(own.last, is_ready ? others.back().last : core::kCounterLimit));
  }
  // The removal needs one of the voters that are down, which may come back empty.
  for (core::Member member = 0; others.empty() && member < runtime_.config.size(); ++member)
    if (member != leaver && voters.has(member)) others.push_back({.name = runtime_.named.members[member].name});
  const UnsharedEvent event = first_unshared_event(own, others);
  if (event.seq == 0) return "";
  if (!answers) return own.name + " was heard just now, and may have events that " + event.wanted_by + " lacks";
  return event.wanted_by + " has yet to copy the history from event " + std::to_string(event.seq) + " on, which only " +
         own.name + " has";
}

}  // namespace tools
