#include "sim/hardware/machine/active_faults.hpp"

#include <algorithm>
#include <utility>
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

ActiveFaults::ActiveFaults(const Scenario& scenario) : scenario_{scenario}, slow_(scenario.faults.size()) {
  for (std::size_t i = 0; i < slow_.size(); ++i) {
    const auto* disk = std::get_if<DiskFault>(&scenario.faults[i].action);
    if (disk != nullptr && disk->what == DiskFault::What::slow) slow_[i].emplace(disk->latency);
  }
}

ActiveFaults::Handle ActiveFaults::begin(std::uint32_t fault, Members members) {
  in_force_.push_back({++last_handle_, fault, std::move(members)});
  return last_handle_;
}

void ActiveFaults::end(Handle handle) {
  std::erase_if(in_force_, [handle](const ActiveFault& active) { return active.handle == handle; });
}

void ActiveFaults::end_at(const Members& members) {
  for (ActiveFault& active : in_force_)
    std::erase_if(active.members, [&](Member m) { return std::binary_search(members.begin(), members.end(), m); });
}

// Calls `use` with the index and the handle of each fault in force at the member, oldest first.
void ActiveFaults::for_each_at(Member member, auto use) const {
  for (const ActiveFault& active : in_force_)
    if (std::binary_search(active.members.begin(), active.members.end(), member)) use(active.fault, active.handle);
}

std::int32_t ActiveFaults::drift_ppm(Member member) const {
  std::int32_t ppm = 0;
  for_each_at(member, [&](std::uint32_t fault, Handle) {
    const auto* clock = std::get_if<ClockFault>(&scenario_.faults[fault].action);
    if (clock != nullptr) ppm = clock->drift_ppm.value_or(ppm);
  });
  return ppm;
}

// Jumps add up.
Duration ActiveFaults::wall_clock_ahead(Member member) const {
  Duration ahead;
  for_each_at(member, [&](std::uint32_t fault, Handle) {
    const auto* clock = std::get_if<ClockFault>(&scenario_.faults[fault].action);
    if (clock != nullptr) ahead = ahead + clock->step;
  });
  return ahead;
}

Disk::Condition ActiveFaults::disk(Member member) const {
  Disk::Condition condition;
  for_each_at(member, [&](std::uint32_t fault, Handle handle) {
    const auto* disk = std::get_if<DiskFault>(&scenario_.faults[fault].action);
    if (disk == nullptr) return;
    using What = DiskFault::What;
    if (disk->what == What::lose_unsynced) condition.on_crash = Disk::OnCrash::lose_unsynced;
    if (disk->what == What::torn_write) condition.on_crash = Disk::OnCrash::torn_write;
    if (disk->what == What::full || (disk->what == What::io_error && node_traits(scenario_).use_simulated_disk))
      condition.full = true;
    if (disk->what == What::io_error) condition.failing.push_back({disk->file, disk->once, handle});
    if (disk->what == What::hang) condition.hangs = true;
    if (disk->what == What::slow) condition.slow = &*slow_[fault], condition.slow_by = fault;
  });
  return condition;
}

bool ActiveFaults::lies(Member member) const {
  bool any = false;
  for_each_at(member,
              [&](std::uint32_t fault, Handle) { any |= has_effect(scenario_.faults[fault].action, effect::kLie); });
  return any;
}

}  // namespace sim
