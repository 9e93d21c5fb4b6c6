// A shrunk test is fitted to its seed: to the node that leads, and to the moment when it is elected. These forms of it
// depend less on both, so they may fail with other seeds too, and live.
#pragma once

#include <optional>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

// Faults and requests have the roles that their nodes have in its run, in place of names. No value: there is nothing to
// replace. Takes one run at most.
std::optional<Scenario> with_roles(const Scenario& scenario);

// The same faults and requests in the same order: with a later start, and also with more time between them.
std::vector<Scenario> with_more_time(const Scenario& scenario);

// Its moment or its node is known only during the run.
bool depends_on_run(const Fault& fault);

}  // namespace sim
