#include "core/client/progress.hpp"

#include <algorithm>
#include <utility>

namespace core {

void Progress::watch(Instant now, Seq delivered) {
  const NodeParts& parts = node_.parts();
  catch_up_.watch(node_, delivered);
  if (parts.doubt.waits()) last_purposeful_wait_ = now;
  const bool has_moved = std::exchange(delivered_, delivered) != delivered;
  const bool waits = known_end_of(node_) > delivered || !parts.events.empty();
  const std::uint64_t received = parts.sync.receiver().offset();
  const bool is_stuck = own_events_are_stuck(now);
  if (parts.participation.divergence()) {
    stall_ = Stall::diverged;
  } else if (std::exchange(received_, received) < received && received > kPieceBytes) {
    waits_since_.reset();
    stall_ = Stall::transfer;
  } else if (has_moved || !waits) {
    waits_since_.reset();
    stall_ = is_stuck ? Stall::own_events : Stall::none;
  } else if (!waits_since_) {
    waits_since_ = now;
  } else if (stall_ == Stall::none && now - *waits_since_ > patience() && node_.leader() != kNobody) {
    stall_ = Stall::waiting;
  }
}

// An event may be held for its causes. Without a quorum that hears the node, only a relay can help, and does so soon.
bool Progress::own_events_are_stuck(Instant now) {
  const auto& pending = node_.parts().events.outbox().pending();
  const EventId oldest = pending.empty() || node_.leader() == kNobody ? EventId{} : pending.front()->id;
  if (std::exchange(oldest_own_, oldest) != oldest || oldest.number == 0) oldest_own_since_ = now;
  const Duration silence = node_.parts().peers.links().regular_bound();
  if (now - oldest_own_since_ <= silence) return false;
  return now - oldest_own_since_ > silence + patience() || (!hears_quorum() && pending.front()->depends_on.empty());
}

bool Progress::hears_quorum() const {
  return node_.heartbeat().sees_quorum;
}

Progress::Lack Progress::lack(Seq delivered) const {
  const NodeParts& parts = node_.parts();
  if (parts.participation.divergence()) return Lack::diverged;
  if (parts.doubt.waits()) return Lack::other_voters;
  if (parts.sync.receiver().active()) return Lack::snapshot;
  if (node_.role() == Role::recovering) return Lack::state;
  if (!parts.log.voters().has_since(self_, parts.log.delivered())) return Lack::vote;
  return catch_up_.has_reached_goal(node_, delivered) ? Lack::none : Lack::entries;
}

NodeReport Progress::report(Seq delivered) const {
  const Lack lacks = lack(delivered);
  return report_of(stall_ != Stall::none, node_.leader() != kNobody, lacks != Lack::none && lacks != Lack::vote,
                   delivered, hears_quorum());
}

Duration Progress::patience() const {
  return std::max({timing_.election_timeout, timing_.hold_timeout, node_.parts().peers.links().regular_bound() * 2});
}

}  // namespace core
