#include "net/member/admission_client.hpp"

#include "net/client/line_call.hpp"
#include "net/discovery/endpoints.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

void AdmissionClient::ask(const net::Membership& membership) {
  constexpr core::Duration interval = core::Duration::ms(500);
  const core::Instant now = net::machine_time();
  if (now - asked_ < interval) return;
  asked_ = now;
  const net::Peer& member = membership.peers()[requests_++ % membership.peers().size()];
  if (member.address.host.empty() || member.identity.id == self_.identity.id) return;
  const Json request{{"type", "ADMIT"}, {"group", group_}, {"node", net::to_json(self_)}};
  const auto on_answer = [this, name = member.identity.name](const net::LineCall::Answer& answer) {
    const Json json = net::parse_received(answer.line);
    if (!json.is_object()) return;
    if (net::text_or_empty(json, "type") == "ADMITTING") agreed_ = true;
    if (json.contains("reason")) log_(name + " does not admit this node: " + net::text_or_empty(json, "reason"));
  };
  net::LineCall::begin(io_, net::tcp_endpoint(member.address), request.dump(), lifetime_.guard(on_answer),
                       credentials_);
}

}  // namespace tools
