// With a `program_seed`, the setup of a node has a run of its own, which knows nothing of the seed, load and faults. So
// many runs can share its result, and each of them is the same when it runs alone.
#pragma once

#include "sim/programs/actor/shared_cache.hpp"
#include "sim/programs/computer/computers.hpp"

namespace tools {

class SharedSetups {
 public:
  // Of the nodes whose setup needs no other node, and ends before any fault can strike. Any thread may ask.
  SetupResults results_for(const sim::Scenario& scenario);

 private:
  program::SharedCache<std::shared_ptr<const SetupResult>, 16> results_;
};

}  // namespace tools
