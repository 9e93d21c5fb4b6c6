// What `live` cannot play of a scenario with programs or servers.
#pragma once

#include "sim/judge/verdict/note.hpp"
#include "sim/programs/live/host.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

// Takes those faults out of the scenario, and returns notes for the verdict. Throws BadInput if it cannot run at all,
// or none of its faults is left.
sim::Notes fit_to_live(sim::Scenario& scenario, const live::Abilities& abilities);

}  // namespace tools
