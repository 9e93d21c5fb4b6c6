#include "net/city/original_lights.hpp"

#include <algorithm>
#include <utility>

#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr const char* kPhaseParts[] = {"GREEN", "YELLOW", "RED"};
constexpr std::size_t kMaxDatagram = 4'096;

}  // namespace

OriginalLights::OriginalLights(Self self, const core::LightsPlan& plan, LightsTransport& transport)
    : self_{std::move(self)}, durations_{plan.green, plan.yellow, plan.all_red}, transport_{transport} {}

void OriginalLights::send(const Peer& peer, const char* type, Json payload) {
  const std::string datagram =
      dumped({{"type", type}, {"sender_id", self_.id}, {"sender_name", self_.name}, {"payload", std::move(payload)}});
  if (datagram.size() < kMaxDatagram) transport_.send(peer.at, datagram);
}

bool OriginalLights::on_datagram(core::Instant now, std::string_view datagram, const Endpoint& from,
                                 const Group& group) {
  const Json message = parse_received(datagram);
  if (!message.is_object() || !message.contains("sender_id") || !message.contains("type")) return false;
  try {
    const std::string type = text_at(message, "type");
    const Id id = number_at(message, "sender_id");
    if (id == self_.id) return true;
    const Json payload = message.value("payload", Json::object());
    if (type == "DISCOVERY") {
      const auto port = static_cast<std::uint16_t>(number_at(payload, "port", UINT16_MAX));
      add_peer(now, id, {from.address(), port}, group.leads);
      return true;
    }
    add_peer(now, id, from, group.leads);
    const auto found = peers_.find(id);
    if (found == peers_.end()) return true;
    const bool original = !group.members.contains(id);
    on_message(type, payload, found->first, found->second, original, group);
  } catch (const BadValue&) {
    return true;  // from that system, but invalid
  }
  return true;
}

void OriginalLights::on_message(const std::string& type, const Json& payload, Id id, Peer& peer, bool original,
                                const Group& group) {
  if (type == "ELECTION" && id < self_.id) on_election(peer, group.leads);
  if (type == "COORDINATOR" && original && group.leads) peer.tries = kCoordinatorTries;
  if (type == "COORDINATOR" && !original) send(peer, "COORDINATOR_ACK", {{"leader_id", id}});
  if (type == "COORDINATOR_ACK") peer.tries = 0;
  if (type == "PHASE_UPDATE" && !original) on_update(peer, payload);
  if (type == "ACK") on_ack(peer, payload);
  if (type == "NACK" && group.leads) on_nack(peer, payload);
}

void OriginalLights::add_peer(core::Instant now, Id id, const Endpoint& at, bool leads) {
  if (!peers_.contains(id) && peers_.size() >= kMaxPeers) return;
  const auto [place, fresh] = peers_.try_emplace(id);
  Peer& peer = place->second;
  peer.at = at;
  peer.last_heard = now;
  if (fresh && leads) peer.tries = kCoordinatorTries;
}

// When an original node receives COORDINATOR, it forgets that it had an ANSWER: so a new one follows.
void OriginalLights::send_coordinator(core::Instant now, Peer& peer) {
  peer.coordinator_sent = now;
  send(peer, "COORDINATOR", {{"leader_id", self_.id}, {"leader_name", self_.name}});
  send(peer, "ANSWER", Json::object());
}

// An original node takes the sender of COORDINATOR for the leader: so a member that does not lead only sends ANSWER.
// The node then waits for 5 s at least, and the leader sends COORDINATOR more often than that.
void OriginalLights::on_election(Peer& peer, bool leads) {
  send(peer, "ANSWER", Json::object());
  if (leads) peer.tries = kCoordinatorTries;
}

void OriginalLights::on_update(const Peer& peer, const Json& payload) {
  const std::uint64_t seq = number_at(payload, "seq");
  seq_ = std::max(seq_, seq);
  send(peer, "ACK", {{"seq", seq}});
}

void OriginalLights::on_ack(Peer& peer, const Json& payload) {
  const std::uint64_t seq = number_at(payload, "seq");
  if (!peer.update_pending || peer.updates.empty() || peer.updates.front()["seq"] != seq) return;
  peer.updates.pop_front();
  peer.update_pending = false;
}

// The peer misses earlier updates, which no longer exist: the current phases are sent in their place.
void OriginalLights::on_nack(const Peer& peer, const Json& payload) {
  for (const Json& seq : list_at(payload, "missing_seqs", kMaxDatagram))
    if (seq.is_number_unsigned()) send(peer, "PHASE_UPDATE", update(seq.get<std::uint64_t>()));
}

Json OriginalLights::update(std::uint64_t seq) const {
  return {{"seq", seq}, {"current_green", green_}, {"node_phases", phases_}};
}

// Peers may know an update of the previous leader that this member has not received: skip its number.
void OriginalLights::start_leading(core::Instant now) {
  seq_ += 2;
  phase_ = 2;
  next_phase_ = now + durations_[phase_];
  for (auto& [id, peer] : peers_) {
    peer.updates.clear();
    peer.update_pending = false;
    peer.tries = kCoordinatorTries;
    peer.coordinator_sent = {};
  }
}

// Moves on to the next phase. Green goes to the next higher id of an original node, and from the last one to the first.
void OriginalLights::next_phase(core::Instant now, const Group& group) {
  std::vector<Id> originals;
  for (const auto& [id, peer] : peers_)
    if (!group.members.contains(id)) originals.push_back(id);
  if (originals.empty() || now < next_phase_) return;
  phase_ = (phase_ + 1) % 3;
  if (phase_ == 0) {
    const auto next = std::upper_bound(originals.begin(), originals.end(), green_);
    green_ = next == originals.end() ? originals.front() : *next;
  }
  next_phase_ = now + durations_[phase_];
  phases_ = Json::object();
  for (const Id id : originals) phases_[std::to_string(id)] = kPhaseParts[id == green_ ? phase_ : 2];
  ++seq_;
  for (auto& [id, peer] : peers_)
    if (peer.updates.size() < kMaxUpdates) peer.updates.push_back(update(seq_));
}

void OriginalLights::send_due(core::Instant now, Peer& peer, bool follows) {
  const core::Duration wait = peer.tries > 0 ? kAgain : kAnnounce;
  if ((peer.tries > 0 || follows) && now >= peer.coordinator_sent + wait) {
    peer.tries = std::max(peer.tries - 1, 0);
    send_coordinator(now, peer);
  }
  if (peer.updates.empty() || (peer.update_pending && now < peer.update_sent + kAgain)) return;
  peer.update_pending = true;
  peer.update_sent = now;
  const Json& next = peer.updates.front();
  send(peer, "STATE_SYNC", {{"sequence_num", next["seq"].get<std::uint64_t>() - 1}});  // has no ACK
  send(peer, "PHASE_UPDATE", next);
}

core::Instant OriginalLights::on_timer(core::Instant now, const Group& group) {
  if (now >= announced_) {
    announced_ = now + kAnnounce;
    transport_.broadcast(dumped({{"type", "DISCOVERY"},
                                 {"sender_id", self_.id},
                                 {"sender_name", self_.name},
                                 {"timestamp", static_cast<double>(now.ns) / 1e9},
                                 {"payload", {{"port", self_.port}}}}));
  }
  std::erase_if(peers_, [&](const auto& one) { return now - one.second.last_heard > kPatience; });
  if (group.leads && !std::exchange(leads_, group.leads)) start_leading(now);
  leads_ = group.leads;
  if (leads_) {
    next_phase(now, group);
    for (auto& [id, peer] : peers_) send_due(now, peer, id < self_.id && !group.members.contains(id));
  }
  return std::min(announced_, now + core::Duration::ms(100));
}

}  // namespace net
