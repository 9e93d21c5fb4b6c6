// Whether connected programs or servers agree on one leader, as far as their output tells.
#pragma once

#include <string>

#include "sim/judge/facts/group_facts.hpp"

namespace sim {

struct Leadership {
  Member leader = core::kNobody;  // of several, the newest
  std::string problem{};          // "n2 names n4, but n3 leads"; "": they agree
};

Leadership leadership_among(const BitSet& nodes, const GroupFacts& run);

}  // namespace sim
