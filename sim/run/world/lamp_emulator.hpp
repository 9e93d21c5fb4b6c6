// Emulates all lamps of a run, each with a clock of its own. The simulator and live runs both use it. They pass the
// time, wake the lamps, and carry the reports to the nodes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/apps/city/lamp.hpp"
#include "core/trace/record.hpp"
#include "sim/hardware/machine/clock.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

// All times are true times of the run. Lamps are numbered by intersection, then approach.
class LampEmulator {
 public:
  // `records`: gets a `light` record for each change of a colour. REQUIRES: all but the seed outlive the emulator.
  LampEmulator(const Scenario& scenario, std::uint64_t seed, core::RecordSink& records);

  // Carries out a command and returns the lamp's report. REQUIRES: the command names a lamp of the plan.
  core::LampReport apply(core::Instant now, const core::LampCommand& command);
  // A timer of the lamp may have run out. Returns the lamp's report if it is red then.
  std::optional<core::LampReport> on_timer(core::Instant now, std::uint32_t lamp);
  // When the lamp's next timer runs out; may be in the past. never: it has none.
  [[nodiscard]] core::Instant next_change(std::uint32_t lamp) const;

  [[nodiscard]] std::uint32_t index_of(core::LampName lamp) const;
  // The node to which the lamp is connected.
  [[nodiscard]] core::Member keeper_of(core::LampName lamp) const;
  [[nodiscard]] std::size_t size() const { return lamps_.size(); }

 private:
  struct EmulatedLamp {
    core::Lamp lamp;
    Clock clock;
    core::Duration ahead;  // what its clock showed when the run began
    [[nodiscard]] core::Instant local_time(core::Instant now) const { return clock.at(now) + ahead; }
  };
  void record_change(core::Instant now, std::uint32_t lamp);

  const Scenario& scenario_;
  core::RecordSink& records_;
  std::vector<EmulatedLamp> lamps_;
};

}  // namespace sim
