// Makes a scenario from the recordings of a group. In the simulator its nodes get the same submissions and messages at
// the same times as the live ones, and crash and restart when those did.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"
#include "tools/live/replay/recorded_faults.hpp"
#include "tools/live/replay/recorded_run.hpp"

namespace tools {

struct RebuiltScenario {
  sim::Scenario scenario;
  std::string impossible;          // why no scenario can be made; "" if there is one
  bool has_messages = true;        // each arrives when it did; false: the recordings are of an older protocol
  std::vector<std::string> notes;  // what the scenario leaves out
};

// `original`: the scenario of the live run, whose name, seed and expectations are kept; null: there was none. `faults`:
// of that run, or null. REQUIRES: there is at least one run, and all were replayed without a difference.
RebuiltScenario rebuild_scenario(const std::vector<RecordedRun>& runs, const sim::Scenario* original,
                                 const RecordedFaults* faults);

}  // namespace tools
