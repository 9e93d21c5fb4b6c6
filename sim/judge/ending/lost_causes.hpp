// A cause that is still on its way can die with its node. A right causal buffer then waits for ever, and may hold up
// the later events of its node. All other nodes must serve. A refusal is the nodes' own doing, and excuses nothing.
#pragma once

#include <string>
#include <vector>

#include "sim/judge/facts/group_facts.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: the facts outlive it, and know each record first.
class LostCauses {
 public:
  struct Waiting {
    BitSet nodes;  // an event waits there, and none that came after it has been delivered
    EventIndex first_lost = 0;
  };

  explicit LostCauses(const GroupFacts& run) : run_{run} {}

  void on(const core::Record& record);  // uses submit records

  // `present`: the nodes that can still pass their events on.
  [[nodiscard]] Waiting waiting(const BitSet& present) const;
  [[nodiscard]] std::string text_of(const Waiting& waiting, const Names& names) const;

 private:
  struct Submitted {
    EventIndex event;
    std::vector<EventIndex> causes;
    bool was_received;  // its node was not down
  };

  const GroupFacts& run_;
  std::vector<Submitted> submitted_;
};

}  // namespace sim
