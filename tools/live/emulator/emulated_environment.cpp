#include "tools/live/emulator/emulated_environment.hpp"

#include "sim/run/record/carried_events.hpp"
#include "sim/scenario/message_items.hpp"

namespace tools {

EmulatedEnvironment::EmulatedEnvironment(const sim::Scenario& scenario, std::uint64_t seed, core::Member self,
                                         const SharedMemoryLog& log)
    : scenario_{scenario},
      self_{self},
      log_{log},
      network_{scenario, seed},
      disk_rng_{core::Rng::stream(seed, core::Purpose::disk, {self})} {
  if (scenario.disk_latency) usual_.emplace(*scenario.disk_latency);
  update();
  started_ = true;
  clock_changed_ = false;
}

void EmulatedEnvironment::update() {
  log_.wait_for_release();
  for (std::string_view bytes = log_.read_change(position_); !bytes.empty(); bytes = log_.read_change(position_))
    std::visit([&](const auto& change) { apply(change); }, environment_change_from(bytes));
}

void EmulatedEnvironment::apply(const sim::LinkChange& change) {
  network_.apply(change, scenario_.faults);
  if (sim::SoonerArrivals sooner = network_.drain(log_.now()); !sooner.empty()) sooner_.push_back(std::move(sooner));
}

// The clock of a running node changes its rate now, not at the time of the fault: times that it has shown stay as they
// are.
void EmulatedEnvironment::apply(const ClockChange& change) {
  if (change.member != self_) return;
  clock_.set_drift(started_ ? log_.now() : change.at, static_cast<std::int32_t>(change.ppm) - sim::Clock::kMostPpm);
  clock_changed_ = true;
}

void EmulatedEnvironment::apply(const DiskChange& change) {
  if (change.member != self_) return;
  disk_ = change;
  slow_.reset();
  if (change.slow) slow_.emplace(std::get<sim::DiskFault>(scenario_.faults[*change.slow].action).latency);
}

core::Instant EmulatedEnvironment::now() const {
  return clock_.at(log_.now());
}

core::Instant EmulatedEnvironment::to_machine_time(core::Instant shown) const {
  const core::Instant when = clock_.when(shown);
  return when >= core::Instant::never() ? when : log_.origin() + (when - core::Instant{});
}

std::chrono::steady_clock::time_point EmulatedEnvironment::machine_time_of(core::Instant run_time) const {
  const core::Instant when = log_.origin() + (run_time - core::Instant{});
  return std::chrono::steady_clock::time_point(std::chrono::nanoseconds(when.ns));
}

core::Duration EmulatedEnvironment::draw_disk_latency() {
  const auto& table = slow_ ? slow_ : usual_;
  return table ? table->at(disk_rng_.next()) : core::Duration{};
}

std::vector<std::string> EmulatedEnvironment::carried_by(const core::Message& message) const {
  if (!sim::chooses_messages_by_event(scenario_)) return {};
  core::EventNames names;
  for (std::size_t event = 0; event < scenario_.events.size(); ++event)
    names[log_.id_of(event)] = scenario_.events[event].name;
  return sim::names_in(message, names).value_or(std::vector<std::string>{});
}

}  // namespace tools
