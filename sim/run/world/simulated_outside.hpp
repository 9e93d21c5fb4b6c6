// Carries lines between programs and what is around them (outside.hpp), in virtual time, and writes its records.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/run/world/devices.hpp"
#include "sim/run/world/outside.hpp"

namespace sim {

class SimulatedOutside final : public Devices {
 public:
  // REQUIRES: all outlive it.
  SimulatedOutside(Outside& outside, Timeline& timeline, core::RecordSink& records)
      : outside_{outside}, timeline_{timeline}, records_{records} {}

  void on_start(core::Member node) override;
  void apply(core::Member node, const core::DeviceCommand& command) override;
  void on_timer(const Due& due) override;
  std::string take_report(const Due& due) override;
  void ask(const Questions& questions);
  // These write a `violation` record for each problem that is known by then.
  void begin_overtime(const Aftermath& aftermath);
  bool has_questions();
  void end() { report(outside_.end(timeline_.now())); }

 private:
  void report(const std::vector<Outside::Problem>& problems);
  void carry_out();
  void send(Outside::Line& line);

  Outside& outside_;
  Timeline& timeline_;
  core::RecordSink& records_;
  Outside::Output output_;                        // of the step in progress
  core::Instant timer_ = core::Instant::never();  // the only wake-up that counts
  std::vector<std::string> under_way_;            // by slot
  std::vector<std::uint32_t> free_slots_;
};

}  // namespace sim
