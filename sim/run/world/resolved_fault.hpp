// A fault with its targets resolved: which members and links it affects at the moment when it is injected.
#pragma once

#include <vector>

#include "sim/hardware/network/geometry.hpp"
#include "sim/run/world/target_resolver.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// A target that names these members. REQUIRES: members ascend.
Target named(const Members& members);

struct ResolvedFault {
  Members members;  // ascending; empty: the fault finds no target
  Links links;      // ascending; those that it closes or, as a link fault, changes
  // The same fault with each target replaced by names. Usually one action; a partition of some shapes needs several.
  std::vector<Action> named;
  Members senders{}, receivers{};  // of a fault with `from` and `to`
};

ResolvedFault resolve(const Action& action, TargetResolver& targets);

}  // namespace sim
