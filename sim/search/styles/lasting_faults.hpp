// How the faults of a drawn run end. If the file leaves some nodes away for good, so does every third run: many flaws
// show only in a group that has been through other faults, and then has to do without a member.
#pragma once

#include "sim/search/styles/draft.hpp"

namespace sim {

// Ends all drawn faults at `until`. The lasting ones may follow, each `gap` after the last. Returns the time of the
// last.
Duration end_faults(Draft& draft, Duration gap);

}  // namespace sim
