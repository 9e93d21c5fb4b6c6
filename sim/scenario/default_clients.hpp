// How many clients a load has if it does not say.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// One for each node of its `from`, in a group in which all nodes run.
std::uint32_t default_clients(const SubmitLoad& load, const Scenario& scenario);

}  // namespace sim
