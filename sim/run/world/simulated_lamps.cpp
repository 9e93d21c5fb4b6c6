#include "sim/run/world/simulated_lamps.hpp"

#include <algorithm>

#include "core/apps/city/events.hpp"

namespace sim {

using core::Instant;

SimulatedLamps::SimulatedLamps(const Scenario& scenario, std::uint64_t seed, Timeline& timeline,
                               core::RecordSink& records)
    : timeline_{timeline}, lamps_{scenario, seed, records}, timers_(lamps_.size(), Instant::never()) {}

void SimulatedLamps::apply(core::Member, const core::DeviceCommand& device_command) {
  const core::LampCommand command = *core::value_in<core::LampCommand>(device_command.bytes);
  const core::LampReport answer = lamps_.apply(timeline_.now(), command);
  schedule_timer(lamps_.index_of(command.lamp), lamps_.keeper_of(command.lamp));
  send(answer);
}

void SimulatedLamps::on_timer(const Due& due) {
  if (timers_[due.arg] != due.at) return;  // a command has changed the timer
  timers_[due.arg] = Instant::never();
  const std::optional<core::LampReport> report = lamps_.on_timer(timeline_.now(), due.arg);
  schedule_timer(due.arg, due.node());
  if (report) send(*report);
}

std::string SimulatedLamps::take_report(const Due& due) {
  free_slots_.push_back(due.arg);
  return core::bytes_of(reports_[due.arg]);
}

void SimulatedLamps::schedule_timer(std::uint32_t lamp, core::Member keeper) {
  const Instant change = lamps_.next_change(lamp);
  if (change == Instant::never()) return;
  const Instant due = std::max(change, timeline_.now());
  if (due == timers_[lamp]) return;
  timers_[lamp] = due;
  timeline_.push({due, Due::Kind::device_timer, keeper, 0, lamp});
}

void SimulatedLamps::send(const core::LampReport& report) {
  if (free_slots_.empty()) {
    free_slots_.push_back(static_cast<std::uint32_t>(reports_.size()));
    reports_.emplace_back();
  }
  const std::uint32_t slot = free_slots_.back();
  free_slots_.pop_back();
  reports_[slot] = report;
  timeline_.push({timeline_.now(), Due::Kind::device_report, lamps_.keeper_of(report.lamp), 0, slot});
}

}  // namespace sim
