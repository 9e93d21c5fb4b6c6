// Later writes can repair what a fault has lost, as when each carries the whole state. So some drawn runs have none.
#pragma once

#include "sim/scenario/scenario.hpp"

namespace sim {

// In a third of the runs whose end shows what was kept, the writes end during the last fault, or a long one.
// `serves_by`: when the nodes have begun to serve.
void end_some_writes_early(Scenario& out, Duration serves_by);

}  // namespace sim
