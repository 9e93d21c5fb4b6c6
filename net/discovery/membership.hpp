// The members of a founded group and their addresses. A node joins by an ordered event of type `member_admitted`, so
// all processes that have delivered the same events have the same members. A process that has missed events, because a
// snapshot replaced them, takes the list from one that is complete.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "core/event/event.hpp"
#include "net/discovery/peer.hpp"

namespace net {

using core::kMemberAdmitted;  // an event type; the payload is the peer as JSON

// The node that this event admits, if it is such an event.
std::optional<Peer> admitted_by(const core::Event& event);

class Membership {
 public:
  Membership() = default;
  explicit Membership(BootstrapConfig config);

  // To be called for each delivered event. `admitted`: the node that it admits, or null. True: somebody has a new place
  // or address.
  bool apply(core::Seq seq, const Peer* admitted);
  // A snapshot has replaced the events up to `seq`; some of them may have admitted members.
  void skip_to(core::Seq seq) { skipped_to_ = std::max(skipped_to_, seq); }
  // Takes over what another, complete node knows. True: something is new.
  bool merge(const Membership& other);
  // Updates the address of a member, as announced by itself. True: it is new.
  bool update_address(const Peer& peer);

  [[nodiscard]] const BootstrapConfig& config() const { return config_; }
  // By place, which is the index in the group's config. The host is empty while the address is unknown.
  [[nodiscard]] const std::vector<Peer>& peers() const { return peers_; }
  [[nodiscard]] core::Member place_of(core::Id128 id) const;  // kNobody: not a member
  [[nodiscard]] bool full() const { return peers_.size() >= config_.places; }
  // All members that were admitted by events up to this one are known.
  [[nodiscard]] core::Seq as_of() const { return as_of_; }
  [[nodiscard]] bool complete() const { return as_of_ >= skipped_to_; }

  [[nodiscard]] Json to_json() const;
  static Membership from_json(const Json& json);  // throws BadValue

 private:
  bool admit(const Peer& peer);

  BootstrapConfig config_;
  std::vector<Peer> peers_;
  core::Seq as_of_ = 0, skipped_to_ = 0;
  std::vector<std::pair<core::Seq, Peer>> pending_;  // admitted after events that were missed
  core::Seq seen_ = 0;                               // the last delivered event
};

}  // namespace net
