#include "net/member/history_handover.hpp"

#include <algorithm>

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/wire/json_value.hpp"

namespace tools {
namespace {

// A look takes up to 6 s, and the protocol then tries to remove the member for 15 s.
constexpr core::Duration kRequestLasts = core::Duration::s(21);
constexpr core::Duration kVerdictLasts = core::Duration::s(3);  // without a further request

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

// The oldest events of the leaver, if the members that stay have no room for them.
std::string loss_by_limits(const HeldEvents& leaver, const std::vector<HeldEvents>& others) {
  core::Seq kept = UINT64_MAX;
  for (const HeldEvents& other : others)
    if (other.stays) kept = std::min(kept, other.first);
  if (kept == UINT64_MAX || kept <= leaver.first) return "";
  return "the events " + std::to_string(leaver.first) + " to " + std::to_string(kept - 1) + " go with " + leaver.name +
         ": they are beyond the --history of the others";
}

}  // namespace

HandoverVerdict HistoryHandover::request(core::Member leaver, bool keep_history, std::function<void()> let_go) {
  Request& request = requests_[leaver];
  const core::Instant now = net::machine_time();
  if (now - std::exchange(request.asked, now) > kVerdictLasts) request.verdict = {};
  HandoverVerdict verdict = request.verdict;
  request.keep_history = keep_history;
  request.let_go = verdict.waits_for.empty() ? std::move(let_go) : nullptr;
  if (request.unanswered == 0) look(leaver);
  return verdict;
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
  const bool knows_loss = !std::exchange(request.verdict, judge(leaver, request)).loses.empty();
  request.statuses.clear();
  const auto let_go = std::exchange(request.let_go, nullptr);
  if (let_go && request.verdict.waits_for.empty() && (knows_loss || request.verdict.loses.empty())) let_go();
}

HandoverVerdict HistoryHandover::judge(core::Member leaver, const Request& request) const {
  const std::map<core::Member, net::Json>& statuses = request.statuses;
  const bool is_awaited = statuses.contains(leaver) || request.keep_history;
  const core::MemberSet& voters = runtime_.engine.node().voters();
  HeldEvents own{.name = runtime_.named.members[leaver].name};
  const bool answers = statuses.contains(leaver) && read_held_events(statuses.at(leaver), own);
  if (answers && statuses.at(leaver).contains("diverged"))
    return {.waits_for = own.name + " runs, and " + net::text_or_empty(statuses.at(leaver), "trouble")};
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
      own.log_first =
          1 + (own.last = std::max(own.last, is_ready || !is_awaited ? others.back().last : core::kCounterLimit));
  }
  // The removal needs one of the voters that are down, which may come back empty.
  for (core::Member member = 0; others.empty() && member < runtime_.config.size(); ++member)
    if (member != leaver && voters.has(member)) others.push_back({.name = runtime_.named.members[member].name});
  const UnsharedEvent event = first_unshared_event(own, others);
  if (event.seq == 0) return {.loses = answers ? loss_by_limits(own, others) : ""};
  const std::string first = std::to_string(event.seq);
  if (answers)
    return {.waits_for = event.wanted_by + " has yet to copy the history from event " + first + " on, which only " +
                         own.name + " has",
            .holds_history = true};
  if (is_awaited)
    return {.waits_for = own.name + " does not answer, and may have events that " + event.wanted_by + " lacks"};
  return {.loses = "the others lack the history from event " + first + " on, which " + own.name +
                   " may have had; they copy that if it joins again with its directory"};
}

}  // namespace tools
