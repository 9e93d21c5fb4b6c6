// A cause that is still on its way can die with its node. A right causal buffer then waits for ever, and may hold up
// the later events of its node. A refusal is the nodes' own doing, and excuses nothing.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: the facts outlive it, and know each record first.
class LostCauses {
 public:
  explicit LostCauses(const GroupFacts& run) : run_{run} {}

  void on(const core::Record& record);  // uses submit records

  // The first that these nodes cannot get, in words; "": there is none.
  [[nodiscard]] std::string first_for(const BitSet& nodes, const Names& names) const;

 private:
  const GroupFacts& run_;
  BitSet early_causes_;  // that were neither delivered nor acknowledged when an event came to depend on them
  BitSet unreceived_;    // events for a node that was down
};

}  // namespace sim
