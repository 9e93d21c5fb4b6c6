// The kinds of fault that a search may draw: those that the programs claim to survive.
#pragma once

#include <set>

#include "sim/scenario/faults.hpp"

namespace sim {

using FaultKinds = std::set<FaultKind>;

std::optional<FaultKind> fault_kind_named(std::string_view name);
std::vector<FaultKind> kinds_with(const FaultKinds& kinds, FaultEffects any);

// Which of loss, delay, reordering and duplicates it has.
FaultKinds troubles_of(const LinkPatch& patch);
// `link` allows the troubles that such nodes can expect. Any one of them allows faults of links, with only that.
FaultKinds with_link_troubles(FaultKinds kinds, const Scenario& scenario);

// Those of the network, pauses, clocks, slow disks, and all that the scenario has.
FaultKinds kinds_allowed_by(const Scenario& scenario);

// A sentence on those that are not drawn, though they could be; "": there are none.
std::string kinds_left_out(const Scenario& scenario, const FaultKinds& kinds);
// A sentence on each choice of kinds that tests less than it seems to.
std::vector<std::string> advice_on_kinds(const Scenario& scenario, const FaultKinds& kinds);

}  // namespace sim
