// The lamps in simulated time. A lamp carries out the commands of its node at once. Between commands it acts by its own
// timers, whether or not the node is still running. Its reports are events in the timeline like any other, so they may
// reach a node that is paused or down.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/record/timeline.hpp"
#include "sim/run/world/devices.hpp"
#include "sim/run/world/lamp_emulator.hpp"

namespace sim {

class SimulatedLamps final : public Devices {
 public:
  // REQUIRES: all but the seed outlive the lamps.
  SimulatedLamps(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, core::RecordSink& records);

  // The lamp answers with a report. REQUIRES: the command names a lamp of the plan.
  void apply(core::Member node, const core::DeviceCommand& command) override;
  void on_timer(const Due& due) override;
  std::string take_report(const Due& due) override;

 private:
  void schedule_timer(std::uint32_t lamp, core::Member keeper);
  void send(const core::LampReport& report);

  Timeline& timeline_;
  LampEmulator lamps_;
  std::vector<core::Instant> timers_;      // by lamp: the only wake-up that counts
  std::vector<core::LampReport> reports_;  // by slot: reports in flight
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace sim
