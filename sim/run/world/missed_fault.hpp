// Explains in words why a fault of the scenario had no effect in a run, so that its author can correct it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

// What is known about a fault that was never injected.
struct MissedFault {
  bool triggered = false;      // `when`: the record that it waits for was written
  std::uint64_t attempts = 0;  // times that it was due and found no target
  std::uint64_t records = 0;   // `when`: how many records of that kind the run has
};

// "FILE:LINE: crash"
std::string place_and_name(const Scenario& scenario, const Fault& fault);
// One sentence. It begins with FILE:LINE if there is a file.
std::string describe(const Scenario& scenario, const Fault& fault, const MissedFault& why);
// Likewise for a rolling restart whose turn did not come for `left` before the run ended.
std::string describe_unfinished(const Scenario& scenario, const Fault& fault, const std::vector<Member>& left);

}  // namespace sim
