// For `expect.suspected_within`: how long a node has heard nothing from a peer without suspecting it. The time counts
// only while the node itself is live. For built-in nodes, it does not matter why the peer is silent. Other nodes may
// gossip, or ping in turns, so for them it counts only while the peer is down or out of reach.
#pragma once

#include <map>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

class Silences {
 public:
  // REQUIRES: the facts outlive it, and their connectivity processes each record first.
  explicit Silences(const GroupFacts& run);

  void on_message(const core::Record& record);
  void on_detector(const core::Record& record);  // suspect, trust
  void on_disturbance(const core::Record& record);
  void end(core::Instant at);

  [[nodiscard]] Expectation answer(Duration limit) const;

 private:
  struct Node {
    bool live = false;
    BitSet in_reach;                        // directly or through others; empty for built-in nodes
    std::map<Member, core::Instant> heard;  // when last, of the peers that it trusts
  };
  struct Silence {
    core::Link link;
    core::Instant from;
    Duration length;
    bool suspected = false;  // at its end
  };

  void measure(core::Link link, core::Instant until, bool suspected);
  void update_reach(core::Instant at);
  void measure_all(Member node, core::Instant until);

  const GroupFacts& run_;
  std::vector<Node> nodes_;  // empty: the scenario does not ask for it
  Silence longest_;
  std::uint64_t suspicions_ = 0;
};

}  // namespace sim
