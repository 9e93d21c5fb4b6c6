#include "net/discovery/membership.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "core/group/voters.hpp"
#include "net/wire/json_fields.hpp"
#include "net/wire/json_value.hpp"

namespace net {
namespace {

constexpr std::uint64_t kMostBoots = core::kCounterLimit / 2;

// Of a valid admission. One whose `reuse` is wrong names no place, and so is void.
std::optional<PlaceReuse> reuse_in(const core::Event& admission) {
  const Json json = parse_received(admission.payload);
  if (!json.contains("reuse")) return std::nullopt;
  try {
    const Json& reuse = json["reuse"];
    return PlaceReuse{static_cast<core::Member>(number_at(reuse, "place", kMaxPlaces)), number_at(reuse, "as_of"),
                      number_at(reuse, "after", kMostBoots)};
  } catch (const BadValue&) {
    return PlaceReuse{};
  }
}

}  // namespace

core::Submission admission_of(const Peer& peer, const std::optional<PlaceReuse>& reuse) {
  Json json = to_json(peer);
  if (reuse) json["reuse"] = {{"place", reuse->place}, {"as_of", reuse->as_of}, {"after", reuse->after}};
  return {{}, std::string(kMemberAdmitted), json.dump()};
}

std::optional<Peer> admitted_by(const core::Event& event) {
  if (event.id.internal() || event.type != kMemberAdmitted) return std::nullopt;
  try {
    return peer_in(parse_received(event.payload));
  } catch (const BadValue&) {
    return std::nullopt;
  }
}

Membership::Membership(BootstrapConfig config) : config_{std::move(config)}, tenures_(config_.places) {
  for (const Identity& identity : config_.founders) peers_.push_back({identity, {}});
}

core::Member Membership::place_of(core::Id128 id) const {
  for (std::size_t i = 0; i < peers_.size(); ++i)
    if (peers_[i].identity.id == id && !peers_[i].identity.name.empty()) return static_cast<core::Member>(i);
  return core::kNobody;
}

Membership Membership::restored(BootstrapConfig config, const Identity& first, Tenure tenure) {
  Membership membership{std::move(config)};
  std::vector<core::Member> all(membership.config_.places);
  std::iota(all.begin(), all.end(), core::Member{0});
  membership.peers_.assign(all.size(), {});
  membership.tenures_.assign(all.size(), tenure);
  membership.peers_[membership.best_place(all, first.name)].identity = first;
  membership.as_of_ = membership.changed_ = tenure.since;
  return membership;
}

core::Member Membership::best_place(const std::vector<core::Member>& free, const std::string& name) const {
  const auto order = [&](core::Member place) {
    const bool of_founder = place < config_.founders.size();
    return std::tuple{!of_founder || config_.founders[place].name != name, of_founder, tenures_[place].since};
  };
  return free.empty() ? core::kNobody : *std::ranges::min_element(free, {}, order);
}

bool Membership::apply(core::Seq seq, const core::Event& event) {
  if (!pass(seq)) return false;
  if (core::changes_voters(event)) return take({.seq = seq, .of_voters = true});
  std::optional<Peer> admitted = admitted_by(event);
  return admitted && take({.seq = seq, .admitted = std::move(admitted), .reuse = reuse_in(event)});
}

bool Membership::apply(core::Seq seq, const Peer* admitted) {
  return pass(seq) && admitted != nullptr && take({.seq = seq, .admitted = *admitted});
}

// False: the event is delivered again after a restart.
bool Membership::pass(core::Seq seq) {
  if (seq <= as_of_) return false;
  seen_ = std::max(seen_, seq);
  if (complete()) as_of_ = seq;
  return true;
}

bool Membership::take(Change change) {
  if (complete()) return make(change);
  pending_.push_back(std::move(change));
  return false;
}

bool Membership::make(const Change& change) {
  if (change.of_voters) changed_ = change.seq;
  if (!change.admitted) return false;
  const Peer& peer = *change.admitted;
  if (place_of(peer.identity.id) != core::kNobody) return update_address(peer);
  if (!change.reuse) {
    if (full()) return false;
    peers_.push_back(peer);
    return true;
  }
  const auto [place, as_of, after] = *change.reuse;
  if (place >= peers_.size() || changed_ > as_of) return false;
  peers_[place] = peer;
  tenures_[place] = {change.seq, after};
  changed_ = change.seq;
  return true;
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
    for (std::size_t i = 0; i < other.peers_.size(); ++i) {
      if (i < peers_.size() && other.tenures_[i].since <= tenures_[i].since) continue;
      peers_.resize(std::max(peers_.size(), i + 1));
      peers_[i] = other.peers_[i], tenures_[i] = other.tenures_[i];
      changed = true;
    }
    as_of_ = other.as_of_;
    changed_ = std::max(changed_, other.changed_);
    for (const Change& change : pending_)
      if (change.seq > as_of_) changed |= make(change);
    pending_.clear();
    as_of_ = std::max(as_of_, seen_);
  }
  for (const Peer& peer : other.peers_) changed |= update_address(peer);
  return changed;
}

Json Membership::to_json() const {
  Json residents = Json::array();
  for (std::size_t i = 0; i < peers_.size(); ++i) {
    residents.push_back(peers_[i].identity.name.empty() ? Json::object() : net::to_json(peers_[i]));
    if (tenures_[i].since != 0) residents.back().update({{"since", tenures_[i].since}, {"after", tenures_[i].after}});
  }
  return {{"charter", net::to_json(config_)}, {"as_of", as_of_}, {"changed", changed_}, {"residents", residents}};
}

Membership Membership::from_json(const Json& json) {
  Membership membership;
  membership.config_ = bootstrap_config_in(field_at(json, "charter"));
  membership.as_of_ = number_at(json, "as_of");
  if (json.contains("changed")) membership.changed_ = number_at(json, "changed", membership.as_of_);
  membership.tenures_.resize(membership.config_.places);
  for (const Json& one : list_at(json, "residents", membership.config_.places)) {
    Tenure& tenure = membership.tenures_[membership.peers_.size()];
    if (one.contains("since"))
      tenure = {number_at(one, "since", membership.as_of_), number_at(one, "after", kMostBoots)};
    const bool vacant = tenure.since != 0 && !one.contains("id");
    membership.peers_.push_back(vacant ? Peer{} : peer_in(one));
    if (!vacant && membership.place_of(membership.peers_.back().identity.id) != membership.peers_.size() - 1)
      throw BadValue("`residents` names one twice");
  }
  const auto& founders = membership.config_.founders;
  bool begins_with_founders = membership.peers_.size() >= founders.size();
  for (std::size_t i = 0; begins_with_founders && i < founders.size(); ++i)
    begins_with_founders = membership.tenures_[i].since != 0 || membership.peers_[i].identity == founders[i];
  if (!begins_with_founders) throw BadValue("`residents` do not begin with the founders");
  return membership;
}

}  // namespace net
