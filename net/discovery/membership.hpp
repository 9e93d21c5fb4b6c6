// The members of a founded group and their addresses. A node joins by an ordered event of type `member_admitted`, so
// all processes that have delivered the same events have the same members. A process that has missed events, because a
// snapshot replaced them, takes the list from one that is complete.
//
// The place of a member that has no vote can be given to a newcomer. To the protocol that is a member which has lost
// its memory: it recovers before it takes part, and what its predecessor has promised is void.
#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "core/event/event.hpp"
#include "core/event/submission.hpp"
#include "net/discovery/peer.hpp"

namespace net {

using core::kMemberAdmitted;  // an event type; the payload is the peer as JSON

// The node that this event admits, if it is such an event.
std::optional<Peer> admitted_by(const core::Event& event);

// Tells the members that have had one place apart. Both are 0 for the first.
struct Tenure {
  core::Seq since = 0;      // the event that has given the place away
  std::uint64_t after = 0;  // no earlier member had a higher incarnation

  friend bool operator==(const Tenure&, const Tenure&) = default;
};

// The part of an admission that gives a used place away. It is void if places or voters have changed after `as_of`.
struct PlaceReuse {
  core::Member place = core::kNobody;
  core::Seq as_of = 0;
  std::uint64_t after = 0;  // see Tenure
};

core::Submission admission_of(const Peer& peer, const std::optional<PlaceReuse>& reuse = std::nullopt);

class Membership {
 public:
  Membership() = default;
  explicit Membership(BootstrapConfig config);
  // Of a restored group: all places count as used, and all but that of `first` are vacant.
  static Membership restored(BootstrapConfig config, const Identity& first, Tenure tenure);

  // To be called for each delivered event. True: somebody has a new place or address.
  bool apply(core::Seq seq, const core::Event& event);
  // The same for one that changes no voters and reuses no place. `admitted`: the node that it admits, or null.
  bool apply(core::Seq seq, const Peer* admitted);
  // A snapshot has replaced the events up to `seq`; some of them may have admitted members.
  void skip_to(core::Seq seq) { skipped_to_ = std::max(skipped_to_, seq); }
  // Takes over what another, complete node knows. True: something is new.
  bool merge(const Membership& other);
  // Updates the address of a member, as announced by itself. True: it is new.
  bool update_address(const Peer& peer);

  [[nodiscard]] const BootstrapConfig& config() const { return config_; }
  // By place, which is the index in the group's config. The host is empty while the address is unknown, the name while
  // the place is vacant.
  [[nodiscard]] const std::vector<Peer>& peers() const { return peers_; }
  [[nodiscard]] core::Member place_of(core::Id128 id) const;  // kNobody: not a member
  [[nodiscard]] Tenure tenure_of(core::Member place) const {
    return place < tenures_.size() ? tenures_[place] : Tenure{};
  }
  // The best of these places for a newcomer; kNobody: there is none. A founder's place has its name and rank, so it is
  // the first choice under that name, and otherwise the last. Among equals, the one that was given away longest ago.
  [[nodiscard]] core::Member best_place(const std::vector<core::Member>& free, const std::string& name) const;
  [[nodiscard]] bool full() const { return peers_.size() >= config_.places; }
  // All members that were admitted by events up to this one are known.
  [[nodiscard]] core::Seq as_of() const { return as_of_; }
  [[nodiscard]] bool complete() const { return as_of_ >= skipped_to_; }

  [[nodiscard]] Json to_json() const;
  static Membership from_json(const Json& json);  // throws BadValue

 private:
  struct Change {
    core::Seq seq = 0;
    bool of_voters = false;
    std::optional<Peer> admitted{};
    std::optional<PlaceReuse> reuse{};
  };

  bool pass(core::Seq seq);
  bool take(Change change);
  bool make(const Change& change);

  BootstrapConfig config_;
  std::vector<Peer> peers_;
  std::vector<Tenure> tenures_;  // one for each place
  core::Seq changed_ = 0;        // the last event that changed the voters, or gave a used place away
  core::Seq as_of_ = 0, skipped_to_ = 0;
  std::vector<Change> pending_;  // after events that were missed
  core::Seq seen_ = 0;           // the last delivered event
};

}  // namespace net
