#include "core/client/progress.hpp"

#include <algorithm>
#include <utility>

namespace core {

void Progress::watch(Instant now, Seq delivered) {
  const NodeParts& parts = node_.parts();
  catch_up_.watch(node_, delivered);
  const bool has_moved = std::exchange(delivered_, delivered) != delivered;
  const bool waits = known_end_of(node_) > delivered || !parts.events.empty();
  const std::uint64_t received = parts.sync.receiver().offset();
  if (parts.participation.divergence()) {
    stall_ = Stall::diverged;
  } else if (std::exchange(received_, received) < received && received > kPieceBytes) {
    waits_since_.reset();
    stall_ = Stall::transfer;
  } else if (has_moved || !waits) {
    waits_since_.reset();
    stall_ = Stall::none;
  } else if (!waits_since_) {
    waits_since_ = now;
  } else if (stall_ == Stall::none && now - *waits_since_ > patience() && node_.leader() != kNobody) {
    stall_ = Stall::waiting;
  }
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
                   delivered);
}

Duration Progress::patience() const {
  return std::max({timing_.election_timeout, timing_.hold_timeout, node_.parts().peers.links().regular_bound() * 2});
}

}  // namespace core
