#include "core/order/replication.hpp"

#include <algorithm>

#include "core/event/prefetch.hpp"

namespace core {

bool Replication::acknowledge(const Log& log, Member follower, Seq matched) {
  Progress& p = of_[follower];
  if (matched > log.size() || matched <= p.matched) return false;
  const Seq kept = log.base().seq + 1;
  const bool dropped = p.matched + 1 < kept;  // the sizes of some entries on their way are no longer known: count again
  for (Seq seq = std::max({p.matched + 1, p.base, kept}); !dropped && seq <= std::min(matched, p.next - 1); ++seq) {
    if (seq + kPrefetchAhead <= matched) prefetch(log.at(seq + kPrefetchAhead).event);
    p.in_flight -= std::min(p.in_flight, size_of(*log.at(seq).event));
  }
  p.matched = matched;
  p.next = std::max(p.next, matched + 1);
  if (!dropped) return true;
  p.in_flight = 0;
  for (Seq seq = std::max({matched + 1, p.base, kept}); seq < p.next; ++seq) p.in_flight += size_of(*log.at(seq).event);
  return true;
}

// Goes from one acknowledged place to the next. Nearly always that is one step or none.
Seq Replication::held_by(std::size_t quorum, const MemberSet& voters, Seq at_least) const {
  for (Seq held = at_least;;) {
    std::size_t ahead = 0;
    Seq next = UINT64_MAX;
    for (Member member = 0; member < of_.size(); ++member) {
      if (of_[member].matched <= held || !voters.has(member)) continue;
      ++ahead;
      next = std::min(next, of_[member].matched);
    }
    if (ahead == 0 || ahead < quorum) return held;
    held = next;
  }
}

Instant Replication::due() const {
  Instant due = Instant::never();
  for (const Progress& p : of_) due = std::min(due, p.repeat.due);
  return due;
}

}  // namespace core
