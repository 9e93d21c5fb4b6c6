#include "net/member/node_status.hpp"

#include "core/group/names.hpp"
#include "net/member/held_events.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

using net::Json;

namespace {

using core::Kind;

Json names_of(const core::Config& config, const core::MemberSet& members) {
  Json names = Json::array();
  for (std::size_t i = 0; i < config.size(); ++i)
    if (members.has(static_cast<core::Member>(i))) names.push_back(config.members[i].name);
  return names;
}

Json to_json(const net::Traffic& traffic) {
  return {{"messages", traffic.messages}, {"bytes", traffic.bytes}};
}

Json to_json(core::Reason reason) {
  return reason == core::Reason::none ? Json() : Json(core::name_of(reason));
}

Json lag_ms_of(const core::Node& node) {
  const std::optional<core::Duration> lag = node.lag();
  return lag ? Json(lag->ns / core::Duration::ms(1).ns) : Json();
}

Json peers_of(const NodeRuntime& runtime, const net::Membership& membership, core::Instant now) {
  const core::Node& node = runtime.engine.node();
  Json peers = Json::array();
  for (std::size_t i = 0; i < membership.peers().size(); ++i) {
    const auto peer = static_cast<core::Member>(i);
    if (runtime.is_former(peer) || membership.peers()[i].identity.name.empty()) continue;
    Json one{{"member", runtime.config.members[i].name}};
    one.update(net::to_json(membership.peers()[i]));
    const bool silent = peer != runtime.self && node.parts().peers.links().suspects(peer);
    one["suspected"] = silent;
    one["phi"] = peer == runtime.self || silent ? Json() : Json(node.parts().peers.phi_of(runtime.config, peer, now));
    one["reserved"] = peer == runtime.self ? node.parts().is_reserved() : node.parts().peers.view(peer).reserved;
    one["connected"] = peer == runtime.self || runtime.sockets.is_connected(peer);
    one["sent"] = to_json(runtime.sockets.sent_to(peer));
    one["received"] = to_json(runtime.sockets.received_from(peer));
    one["waiting_bytes"] = runtime.sockets.queued_bytes(peer);
    if (const std::string other = runtime.other_settings(peer); !other.empty()) one["other_settings"] = other;
    peers.push_back(std::move(one));
  }
  return peers;
}

// The phi from which a silent peer is suspected; null: another detector decides.
Json threshold_of(const core::Timing& timing) {
  if (timing.detector != core::DetectorKind::phi) return nullptr;
  return timing.phi_threshold_milli / 1000.0;
}

std::string explanation_of(const core::Record& role) {
  if (role.reason == core::Reason::none) return "";
  const std::string lag = role.lag_ms == 0 ? "" : " (lag " + std::to_string(role.lag_ms) + " ms)";
  return ": " + std::string(core::clause_of(role.reason)) + lag;
}

}  // namespace

void add_member_status(const NodeRuntime& runtime, const net::Membership& membership, core::Instant now, Json& out) {
  const core::Node& node = runtime.engine.node();
  out["member"] = runtime.config.members[runtime.self].name;
  out["role"] = core::name_of(node.role());
  out["epoch"] = node.epoch();
  const auto leader_in = [&](const core::Config& names) {
    return node.leader() == core::kNobody ? Json() : Json(core::name_of(names, node.leader()));
  };
  out["leader"] = leader_in(runtime.config);
  out["leader_name"] = leader_in(runtime.named);
  out["hears_quorum"] = node.heartbeat().sees_quorum;
  out["lead_reason"] = to_json(node.parts().last_reason);
  out["reserved"] = to_json(node.why_reserved());
  out["lag_ms"] = lag_ms_of(node);
  out["commit"] = node.commit();
  out["delivered"] = runtime.delivered.last();
  out["log"] = {{"first", node.log().base().seq + 1}, {"last", node.log().size()}};
  out["buffers"] = {{"outbox", node.parts().events.outbox().pending().size()}, {"hold_back", node.parts().held_back()}};
  out["client_names"] = node.parts().log.clients().undated_clients();
  out["voters"] = names_of(runtime.config, node.voters());
  out["voter_names"] = names_of(runtime.named, node.voters());
  out["quorum"] = node.parts().log.quorum(runtime.config);
  out["incarnation"] = runtime.recovered.incarnation;
  out["storage"] = runtime.config.storage == core::Storage::durable ? "durable" : "volatile";
  out["phi_threshold"] = threshold_of(runtime.config.timing);
  out["peers"] = peers_of(runtime, membership, now);
}

void add_history_status(const DeliveredEvents& delivered, const HistoryCopier& copier, Json& status) {
  Json gaps = Json::array();
  std::uint64_t missing = 0;
  for (const EventRange gap : copier.gaps()) {
    if (gaps.size() < kMostListedGaps) gaps.push_back({{"first", gap.first}, {"last", gap.last}});
    missing += gap.last - gap.first + 1;
  }
  status["history_first"] = delivered.first();
  status["history_copying"] = copier.is_copying();
  status["history_complete"] = copier.complete();
  status["history_missing"] = missing;
  status["history_gaps"] = std::move(gaps);
}

std::string log_text(const core::Config& config, core::Member self, const core::Record& record) {
  const auto peer = [&] { return core::name_of(config, record.peer); };
  const std::string epoch = std::to_string(record.epoch);
  switch (record.kind) {
    case Kind::role:
      return "is " + std::string(core::name_of(record.role)) + ", epoch " + epoch + explanation_of(record);
    case Kind::leader:
      if (record.peer == self) return "";
      return record.peer == core::kNobody ? "follows no leader" : "follows " + peer() + " in epoch " + epoch;
    case Kind::log:
      return record.more->text;
    case Kind::suspect:
      return "suspects " + peer();
    case Kind::trust:
      return "hears " + peer() + " again";
    case Kind::leave:
      return "was removed from the group and stops; start it again to join anew";
    case Kind::crash:
      return record.more == nullptr ? "" : "stops: " + record.more->text;
    case Kind::refused:
      return "ignores " + peer() + ", whose settings differ: " + record.more->text;
    case Kind::lie:
      return "refuses a lie of " + peer() + ": " + record.more->text;
    default:
      return "";
  }
}

void log_record(const core::Config& config, core::Member self, const core::Record& record, const Log& log,
                ThrottledLog& throttled_log) {
  if (record.id.number != 0) return;  // most records are of events, and none of those is logged
  if (const std::string text = log_text(config, self, record); !text.empty())
    record.kind == Kind::lie || record.kind == Kind::refused ? throttled_log(text) : log(text);
}

std::string line_for(const core::Config& config, const core::Record& delivery) {
  Json causes = Json::array();
  for (const core::EventId cause : delivery.event->depends_on) causes.push_back(core::name_of(config, cause));
  const Json line{
      {"seq", delivery.seq},          {"epoch", delivery.epoch}, {"event", core::name_of(config, delivery.id)},
      {"type", delivery.event->type}, {"depends_on", causes},    {"payload", delivery.event->payload}};
  return line.dump_lossy();
}

}  // namespace tools
