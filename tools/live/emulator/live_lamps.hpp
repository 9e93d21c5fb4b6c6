// The lamps of a live run. They belong to no node: the run plays them in real time, so they go on whatever happens to
// the nodes. A lamp whose timer is handled late makes its changes late, but never skips yellow.
#pragma once

#include <vector>

#include "sim/run/world/lamp_emulator.hpp"
#include "tools/live/emulator/shared_memory_log.hpp"

namespace tools {

class LiveLamps {
 public:
  // REQUIRES: all but the seed outlive the lamps.
  LiveLamps(const sim::Scenario& scenario, std::uint64_t seed, const SharedMemoryLog& log, core::RecordSink& records)
      : log_{log}, machines_{scenario, seed, records}, changes_(machines_.size(), core::Instant::never()) {}

  // Returns the lamp's answer. REQUIRES: the command names a lamp of the plan.
  core::LampReport execute(const core::LampCommand& command);
  // Makes the changes that are due, and returns what the lamps report.
  std::vector<core::LampReport> on_timer();

  [[nodiscard]] core::Member keeper_of(core::LampName lamp) const { return machines_.keeper_of(lamp); }

 private:
  const SharedMemoryLog& log_;
  sim::LampEmulator machines_;
  std::vector<core::Instant> changes_;  // by lamp: when its next change is due
};

}  // namespace tools
