// The part of `membership` that judges the leader: it takes a vote away only from a member that leaves, or on a request
// for a removal. Such a request is good for one vote, and expires.
#pragma once

#include <map>
#include <vector>

#include "sim/judge/deadlines/liveness.hpp"

namespace sim {

// REQUIRES: everything given outlives it.
class LostVotes {
 public:
  // For how long nodes repeat a request, in election timeouts.
  static constexpr std::int64_t kRequestLasts = 3;

  LostVotes(const GroupFacts& sources, const Fitness& fitness, Findings& findings);

  // These three come before the sources know the record.
  void on_disturbance(const core::Record& record);
  void on_order(const core::Record& record);
  void on_voters(const core::Record& delivery);  // the first delivery of an entry that changes them

 private:
  [[nodiscard]] bool may_delay_requests() const;

  const GroupFacts& sources_;
  const Fitness& fitness_;
  Findings& findings_;
  std::map<Member, core::Instant> requests_;   // the last for each member, until it has lost its vote
  BitSet leavers_;                             // have begun to leave, and have not got a vote anew
  core::Instant delayed_until_;                // a request may have been on its way until then
  std::map<core::Point, BitSet> dispensable_;  // who might lose a vote when this entry was ordered
};

}  // namespace sim
