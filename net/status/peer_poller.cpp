#include "net/status/peer_poller.hpp"

#include <utility>

#include "net/discovery/endpoints.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

namespace {

// A member that is frozen or cut off fails its request only after seconds. Its last answer is not current for so long.
constexpr core::Duration kOverdue = core::Duration::s(1);

// Empty: the answer is that of this member. One that has lost its state knows no id of its group.
std::string objection_to(const Json& status, const std::string& id, const std::string& group_id) {
  if (!status.is_object() || status.value("type", Json()) != "STATUS") return "what answers there is no node";
  if (!group_id.empty() && status.contains("group_id") && status["group_id"] != group_id)
    return "a node of another group has its address";
  const Json node = status.value("node", Json());
  return node.is_object() && net::text_or_empty(node, "id") == id ? "" : "another node has its address";
}

}  // namespace

Json summary_of(const Json& status) {
  Json summary = Json::object();
  for (const char* key : {"state", "role", "epoch", "leader", "leader_name", "hears_quorum", "commit", "delivered",
                          "log", "buffers", "incarnation", "uptime_ms", "lamps", "lead_reason", "reserved", "lag_ms"})
    if (const auto found = status.find(key); found != status.end()) summary[key] = *found;
  return summary;
}

void PeerPoller::poll(const net::Membership& membership, const std::string& group_id, core::Member self,
                      const core::MemberSet& former) {
  for (std::size_t i = 0; i < membership.peers().size(); ++i) {
    const auto member = static_cast<core::Member>(i);
    const net::Address& at = membership.peers()[i].address;
    Peer& one = peers_[member];
    if (former.has(member)) one.status = nullptr, one.problem.clear();
    if (member == self || former.has(member) || at.host.empty() || std::exchange(one.pending, true)) continue;
    one.asked = net::machine_time();
    one.id = net::text_of(membership.peers()[i].identity.id);
    one.group_id = group_id;
    net::LineCall::begin(
        io_, net::tcp_endpoint(at), R"({"type":"STATUS"})",
        lifetime_.guard([this, member](const net::LineCall::Answer& answer) { on_result(member, answer); }),
        credentials_);
  }
}

void PeerPoller::on_result(core::Member member, const net::LineCall::Answer& answer) {
  Peer& one = peers_[member];
  const core::Instant now = net::machine_time();
  Json status = net::parse_received(answer.line);
  one.pending = false;
  const std::string problem = answer.error.empty() ? objection_to(status, one.id, one.group_id) : answer.error;
  if (problem.empty()) {
    one.status = std::move(status);
    one.problem.clear();
    one.round_trip = now - one.asked;
    one.since = now;
  } else {
    if (one.problem.empty()) one.since = one.asked;
    one.status = nullptr;
    one.problem = problem;
  }
  on_answer_();
}

const Json* PeerPoller::answer_of(core::Member member, core::Instant now) const {
  const auto found = peers_.find(member);
  if (found == peers_.end()) return nullptr;
  const Peer& one = found->second;
  return one.status.is_null() || (one.pending && now - one.asked > kOverdue) ? nullptr : &one.status;
}

Json PeerPoller::about(core::Member member, core::Instant now) const {
  const auto found = peers_.find(member);
  if (found == peers_.end()) return nullptr;
  const Peer& one = found->second;
  if (one.status.is_null() && one.problem.empty()) return nullptr;
  const Json* const answer = answer_of(member, now);
  const std::string problem = one.problem.empty() ? "its answer is overdue" : one.problem;
  return {{"said", answer == nullptr ? Json() : summary_of(*answer)},
          {"since_ms", (now - one.since).ns / 1'000'000},
          {"took_us", answer == nullptr ? Json() : Json(one.round_trip.ns / 1'000)},
          {"trouble", answer == nullptr ? Json(problem) : Json()}};
}

}  // namespace tools
