// The parts into which the faults in force divide programs and servers. Here a link that loses everything is cut.
#pragma once

#include <vector>

#include "sim/judge/facts/group_facts.hpp"

namespace sim {

// Nodes that are connected in both directions, directly or through each other.
struct GroupPart {
  BitSet members;           // without those that were removed from the group
  bool has_quorum = false;  // with `quorum: none`, each has
  bool is_side = true;      // its nodes all reach each other directly, and nobody else
};

struct Division {
  std::vector<GroupPart> parts;
  Links silent;  // those that are open, but lose everything; ascending
};

Division divide(const BitSet& nodes, const GroupFacts& run);

// The parts of the live nodes that expectations ask: those with a quorum, or else all.
std::vector<GroupPart> asked_parts(const GroupFacts& run);

// Nodes that have never reported something are asked for it all the same, unless they run another program than those
// that have, as a client or a proxy does.
bool is_expected_among(const BitSet& reporters, Member node, const Scenario& scenario);

}  // namespace sim
