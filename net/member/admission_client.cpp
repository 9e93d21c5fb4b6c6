#include "net/member/admission_client.hpp"

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/port/clock.hpp"
#include "net/wire/hex.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

void AdmissionClient::ask(const net::Membership& membership, const std::map<core::Id128, net::Peer>& heard) {
  constexpr core::Duration interval = core::Duration::ms(500);
  const core::Instant now = net::machine_time();
  if (now - asked_ < interval) return;
  std::vector<net::Peer> members = membership.peers();
  std::erase_if(members,
                [&](const net::Peer& one) { return one.address.host.empty() || one.identity.id == self_.identity.id; });
  const auto is_silent = [&](const net::Peer& one) { return !heard.contains(one.identity.id); };
  if (!std::ranges::all_of(members, is_silent)) std::erase_if(members, is_silent);
  if (members.empty()) return;
  asked_ = now;
  const net::Peer& member = members[requests_++ % members.size()];
  Json request{{"type", "ADMIT"}, {"group", group_}, {"node", net::to_json(self_)}};
  if (membership.config().id != 0) request["group_id"] = net::hex_of(membership.config().id);
  const auto on_answer = [this, name = member.identity.name](const net::LineCall::Answer& answer) {
    const Json json = net::parse_received(answer.line);
    if (!json.is_object() || net::text_or_empty(json, "reason") == kAskTheLeader) return void(asked_ = {});
    if (net::text_or_empty(json, "type") == "ADMITTING") agreed_ = has_news_ = true;
    refusal_ = json.contains("reason") ? name + " does not admit this node: " + net::text_or_empty(json, "reason") : "";
    if (!refusal_.empty()) log_(refusal_);
  };
  net::LineCall::begin(io_, net::tcp_endpoint(member.address), request.dump(), lifetime_.guard(on_answer),
                       credentials_);
}

}  // namespace tools
