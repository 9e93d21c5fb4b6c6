#include "net/status/node_metrics.hpp"

#include <algorithm>
#include <array>

#include "core/apps/city/city.hpp"
#include "net/http/metrics.hpp"
#include "net/member/store_access.hpp"
#include "net/port/clock.hpp"

namespace tools {
namespace {

using core::Kind;
using net::Metrics;

constexpr std::array kRoles{core::Role::follower, core::Role::electing,   core::Role::claiming,
                            core::Role::leader,   core::Role::recovering, core::Role::learner};

double seconds(core::Duration span) {
  return static_cast<double>(span.ns) / 1e9;
}

void add_place(Metrics& metrics, const core::Node& node) {
  metrics.gauge("bellwether_role", "1 for the role that the node has in its group, 0 for the others.");
  for (const core::Role role : kRoles) metrics.sample(node.role() == role, {{"role", core::name_of(role)}});
  metrics.gauge("bellwether_epoch", "The highest epoch that the node has promised or joined.").sample(node.epoch());
  metrics.gauge("bellwether_knows_leader", "1 while the node trusts a leader, itself included.")
      .sample(node.leader() != core::kNobody);
  metrics.gauge("bellwether_hears_quorum", "1 while the node and a quorum of the group hear each other.")
      .sample(node.heartbeat().sees_quorum);
  metrics.gauge("bellwether_voters", "Members that vote, as the node knows them.").sample(node.voters().count());
}

// One sample for each reason from `first` to `last`.
void each_reason(Metrics& metrics, core::Reason first, core::Reason last, core::Reason present) {
  for (auto i = static_cast<std::uint8_t>(first); i <= static_cast<std::uint8_t>(last); ++i)
    metrics.sample(core::Reason{i} == present, {{"reason", core::name_of(core::Reason{i})}});
}

void add_placement(Metrics& metrics, const core::Node& node) {
  using core::Reason;
  metrics.gauge("bellwether_lag_seconds", "The lag of the node's link to its leader; of a leader, that to a quorum.")
      .sample(seconds(node.lag().value_or(core::Duration{})));
  metrics.gauge("bellwether_reserved", "1 for the reason why the node leaves the lead to others, if it does.");
  each_reason(metrics, Reason::standby, Reason::backoff, node.why_reserved());
  metrics.gauge("bellwether_lead_reason", "1 for the reason why the node last claimed or gave up the lead.");
  each_reason(metrics, Reason::no_leader, Reason::standby, node.parts().last_reason);
}

// These count from the group's founding. During a replay they would climb again, and rate() would show that as traffic.
void add_totals(Metrics& metrics, const NodeRuntime& runtime, const core::Dispatch* dispatch) {
  metrics.counter("bellwether_committed_total", "Events that the node knows to be committed.")
      .sample(runtime.engine.node().commit());
  metrics.counter("bellwether_delivered_total", "Events that the node has delivered.").sample(runtime.delivered.last());
  if (dispatch != nullptr)
    metrics.counter("bellwether_crashes_completed_total", "Crashes that are completed.").sample(dispatch->completed());
}

void add_order(Metrics& metrics, const core::Node& node) {
  metrics.gauge("bellwether_log_entries", "Events in the node's log since its last snapshot.")
      .sample(node.log().size() - node.log().base().seq);
  metrics.gauge("bellwether_outbox_events", "Events submitted at the node that are not decided yet.")
      .sample(node.parts().events.outbox().pending().size());
  metrics.gauge("bellwether_hold_back_events", "Events that this leader holds back until their causes are in order.")
      .sample(node.parts().held_back());
  metrics.gauge("bellwether_client_names", "Names of clients without `since`, of which the group keeps up to 200000.")
      .sample(node.parts().log.clients().undated_clients());
}

void add_size(Metrics& metrics, const core::Node& node) {
  const core::SnapshotRef& snapshot = node.parts().log.snapshot();
  metrics.gauge("bellwether_snapshot_bytes", "The size of the node's last snapshot.")
      .sample(snapshot == nullptr ? 0 : snapshot->bytes.size());
  const core::OnDemandStore* const store = store_of(node);
  if (store == nullptr) return;
  metrics.gauge("bellwether_store_keys", "Keys in the key-value store.").sample(store->values().size());
  metrics.gauge("bellwether_store_bytes", "The size of those keys and their values, which --quota limits.")
      .sample(store->values().bytes());
}

void add_counts(Metrics& metrics, const RecordCounts& counts) {
  metrics.counter("bellwether_suspicions_total", "How often the node began to suspect a peer.")
      .sample(counts.suspicions);
  metrics.counter("bellwether_terms_led_total", "How often the node became leader.").sample(counts.terms_led);
  metrics.counter("bellwether_leaders_followed_total", "How often the node began to follow a leader, itself included.")
      .sample(counts.leaders_followed);
  metrics.counter("bellwether_acknowledged_total", "Events submitted at the node that were acknowledged.")
      .sample(counts.acknowledged);
  metrics.counter("bellwether_rejected_total", "Events submitted at the node that were rejected.")
      .sample(counts.rejected);
}

// One sample for each peer.
void each_peer(Metrics& metrics, const NodeRuntime& runtime, const net::Membership& membership, auto&& value) {
  for (std::size_t i = 0; i < membership.peers().size(); ++i)
    if (const auto peer = static_cast<core::Member>(i); peer != runtime.self && !runtime.is_former(peer))
      metrics.sample(value(peer), {{"peer", runtime.config.members[peer].name}});
}

void add_peers(Metrics& metrics, const NodeRuntime& runtime, const net::Membership& membership) {
  const core::Node& node = runtime.engine.node();
  const core::Instant now = net::machine_time();
  metrics.gauge("bellwether_peer_phi",
                "The phi of the failure detector for a peer: the longer it is silent, the higher.");
  each_peer(metrics, runtime, membership,
            [&](core::Member peer) { return node.parts().peers.phi_of(runtime.config, peer, now); });
  metrics.gauge("bellwether_peer_suspected", "1 while the node suspects that a peer has failed.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return node.parts().peers.links().suspects(peer); });
  metrics.gauge("bellwether_peer_connected", "1 while the connection to a peer is up.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return runtime.sockets.is_connected(peer); });
  metrics.gauge("bellwether_peer_waiting_bytes", "Bytes that wait to be sent to a peer.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return runtime.sockets.queued_bytes(peer); });
}

void add_traffic(Metrics& metrics, const NodeRuntime& runtime, const net::Membership& membership) {
  const net::Sockets& sockets = runtime.sockets;
  metrics.counter("bellwether_peer_sent_messages_total", "Messages sent to a peer.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return sockets.sent_to(peer).messages; });
  metrics.counter("bellwether_peer_sent_bytes_total", "Bytes of the messages sent to a peer.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return sockets.sent_to(peer).bytes; });
  metrics.counter("bellwether_peer_received_messages_total", "Messages received from a peer.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return sockets.received_from(peer).messages; });
  metrics.counter("bellwether_peer_received_bytes_total", "Bytes of binary messages received from a peer.");
  each_peer(metrics, runtime, membership, [&](core::Member peer) { return sockets.received_from(peer).bytes; });
}

void add_dispatch(Metrics& metrics, const core::Dispatch& dispatch) {
  metrics.gauge("bellwether_crashes_open", "Crashes that are reported and not completed.")
      .sample(dispatch.crashes().size());
  const auto free = std::ranges::count_if(dispatch.ambulances(), [](const auto& unit) { return unit.second.free(); });
  metrics.gauge("bellwether_ambulances", "Ambulances that have ever registered.").sample(dispatch.ambulances().size());
  metrics.gauge("bellwether_ambulances_free", "Ambulances that are free for a call.").sample(free);
  std::int64_t beds = 0;
  for (const auto& [name, unit] : dispatch.hospitals()) beds += unit.here() ? unit.beds_free() : 0;
  metrics.gauge("bellwether_beds_free", "Beds without a patient, and not reserved for one.").sample(beds);
}

}  // namespace

void RecordCounts::on(const core::Record& fact) {
  suspicions += fact.kind == Kind::suspect;
  terms_led += fact.kind == Kind::role && fact.role == core::Role::leader;
  leaders_followed += fact.kind == Kind::leader && fact.peer != core::kNobody;
  acknowledged += fact.kind == Kind::ack;
  rejected += fact.kind == Kind::reject;
  if (fact.kind == Kind::lie) ++lies[fact.peer];
}

std::string metrics_of(const net::Json& status, const NodeRuntime* runtime, const net::Membership* membership,
                       const RecordCounts& counts, core::Duration uptime) {
  const auto group = status["group"].get<std::string>();
  Metrics metrics({{"node", runtime == nullptr ? "" : runtime->config.members[runtime->self].name}, {"group", group}});
  metrics.gauge("bellwether_uptime_seconds", "Time since the start of the program.").sample(seconds(uptime));
  metrics.gauge("bellwether_takes_part", "1 while the node is a member of its group.").sample(runtime != nullptr);
  if (runtime == nullptr) return metrics.text();
  const core::Node& node = runtime->engine.node();
  metrics.gauge("bellwether_incarnation", "A number that grows with each start of the member.")
      .sample(runtime->recovered.incarnation);
  add_place(metrics, node);
  add_placement(metrics, node);
  add_order(metrics, node);
  metrics.gauge("bellwether_history_missing_events", "Delivered events that the node's history lacks.")
      .sample(status["history_missing"].get<std::uint64_t>());
  add_size(metrics, node);
  add_counts(metrics, counts);
  if (runtime->config.timing.detector == core::DetectorKind::phi)
    metrics.gauge("bellwether_phi_threshold", "The phi from which a peer is suspected.")
        .sample(runtime->config.timing.phi_threshold_milli / 1000.0);
  add_peers(metrics, *runtime, *membership);
  add_traffic(metrics, *runtime, *membership);
  metrics.counter("bellwether_peer_lies_total", "Messages of a peer that were refused, since they cannot be true.");
  each_peer(metrics, *runtime, *membership,
            [&](core::Member peer) { return counts.lies.contains(peer) ? counts.lies.at(peer) : 0; });
  const core::CityState* const city = core::city_of(node);
  const bool dispatches = city != nullptr && runtime->config.apps.of<core::CityPlan>().dispatch.on;
  if (dispatches) add_dispatch(metrics, city->dispatch);
  if (counts.has_replayed) add_totals(metrics, *runtime, dispatches ? &city->dispatch : nullptr);
  return metrics.text();
}

}  // namespace tools
