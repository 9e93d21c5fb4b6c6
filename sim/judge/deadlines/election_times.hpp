// Until when the well quorum may be without a leader of its own: the exemptions `election` and `slow_node`.
//
// The time is given for a fault of a candidate. A node outside the quorum also gets one claim and one term, since only
// these show whether its links are good enough. But a node that has failed again and again lately must not lead if
// there is one that has not failed: its faults buy no time.
#pragma once

#include <vector>

#include "sim/judge/deadlines/quorum_watch.hpp"
#include "sim/judge/deadlines/recent_failures.hpp"

namespace sim {

class ElectionTimes {
 public:
  // REQUIRES: the quorum outlives it.
  explicit ElectionTimes(const QuorumWatch& quorum) : quorum_{quorum}, nodes_(quorum.sources().scenario.group.size()) {}

  void on_change(const QuorumChange& change, core::Instant at);
  void on_role(const core::Record& record);
  // Returns true if a load begins for which the leader's links are too thin. It could not notice that earlier.
  bool on_submit(core::Instant at);
  // Something else has happened that may cost the group its leader.
  void allow_election(core::Instant at);

  [[nodiscard]] core::Instant election_until() const { return election_until_; }
  [[nodiscard]] core::Instant slow_node_until() const { return slow_node_until_; }

 private:
  struct Node {
    RecentFailures failures;
    core::Instant reached_until, leads_since;
    bool claimed = false, led = false;  // since it was last in the quorum
  };

  void allow_replacement(Member node, core::Instant at);
  [[nodiscard]] bool is_too_thin(Member node) const;
  [[nodiscard]] bool fails_often(Member node, core::Instant at) const;

  const QuorumWatch& quorum_;
  std::vector<Node> nodes_;
  BitSet slow_;  // for which `slow_node` was granted
  core::Instant election_until_, slow_node_until_, last_submit_;
  core::Instant newest_term_;  // when any node last began to lead
};

}  // namespace sim
