#include "net/discovery/membership.hpp"

#include <algorithm>

#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {

std::optional<Peer> admitted_by(const core::Event& event) {
  if (event.id.internal() || event.type != kMemberAdmitted) return std::nullopt;
  try {
    return peer_in(parse_received(event.payload));
  } catch (const BadValue&) {
    return std::nullopt;
  }
}

Membership::Membership(BootstrapConfig config) : config_{std::move(config)} {
  for (const Identity& identity : config_.founders) peers_.push_back({identity, {}});
}

core::Member Membership::place_of(core::Id128 id) const {
  for (std::size_t i = 0; i < peers_.size(); ++i)
    if (peers_[i].identity.id == id) return static_cast<core::Member>(i);
  return core::kNobody;
}

bool Membership::admit(const Peer& peer) {
  if (place_of(peer.identity.id) != core::kNobody) return update_address(peer);
  if (full()) return false;
  peers_.push_back(peer);
  return true;
}

bool Membership::apply(core::Seq seq, const Peer* admitted) {
  if (seq <= as_of_) return false;  // delivered again after a restart
  seen_ = std::max(seen_, seq);
  if (complete()) {
    as_of_ = seq;
    return admitted != nullptr && admit(*admitted);
  }
  if (admitted != nullptr) pending_.emplace_back(seq, *admitted);
  return false;
}

bool Membership::update_address(const Peer& peer) {
  const core::Member place = place_of(peer.identity.id);
  if (place == core::kNobody || peer.address.host.empty() || peer.address.boot < peers_[place].address.boot)
    return false;
  if (peers_[place].address == peer.address) return false;
  peers_[place].address = peer.address;
  return true;
}

// Addresses are not ordered by the log: the newest one that its owner has announced wins.
bool Membership::merge(const Membership& other) {
  if (other.config_ != config_) return false;
  bool changed = false;
  if (other.as_of_ > as_of_ && other.as_of_ >= skipped_to_) {
    for (std::size_t i = peers_.size(); i < other.peers_.size(); ++i) changed |= admit(other.peers_[i]);
    as_of_ = other.as_of_;
    for (const auto& [seq, peer] : pending_)
      if (seq > as_of_) changed |= admit(peer);
    pending_.clear();
    as_of_ = std::max(as_of_, seen_);
  }
  for (const Peer& peer : other.peers_) changed |= update_address(peer);
  return changed;
}

Json Membership::to_json() const {
  Json residents = Json::array();
  for (const Peer& peer : peers_) residents.push_back(net::to_json(peer));
  return {{"charter", net::to_json(config_)}, {"as_of", as_of_}, {"residents", residents}};
}

Membership Membership::from_json(const Json& json) {
  Membership membership;
  membership.config_ = bootstrap_config_in(field_at(json, "charter"));
  membership.as_of_ = number_at(json, "as_of");
  for (const Json& one : list_at(json, "residents", membership.config_.places)) {
    membership.peers_.push_back(peer_in(one));
    if (membership.place_of(membership.peers_.back().identity.id) != membership.peers_.size() - 1)
      throw BadValue("`residents` names one twice");
  }
  const auto& founders = membership.config_.founders;
  const bool begins_with_founders =
      membership.peers_.size() >= founders.size() &&
      std::equal(founders.begin(), founders.end(), membership.peers_.begin(),
                 [](const Identity& identity, const Peer& peer) { return peer.identity == identity; });
  if (!begins_with_founders) throw BadValue("`residents` do not begin with the founders");
  return membership;
}

}  // namespace net
