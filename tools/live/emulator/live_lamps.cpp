#include "tools/live/emulator/live_lamps.hpp"

namespace tools {

core::LampReport LiveLamps::execute(const core::LampCommand& command) {
  const core::LampReport answer = machines_.apply(log_.now(), command);
  const std::uint32_t lamp = machines_.index_of(command.lamp);
  changes_[lamp] = machines_.next_change(lamp);
  return answer;
}

std::vector<core::LampReport> LiveLamps::on_timer() {
  std::vector<core::LampReport> reports;
  const core::Instant now = log_.now();
  for (std::uint32_t lamp = 0; lamp < changes_.size(); ++lamp) {
    if (changes_[lamp] > now) continue;
    if (const auto report = machines_.on_timer(now, lamp)) reports.push_back(*report);
    changes_[lamp] = machines_.next_change(lamp);
  }
  return reports;
}

}  // namespace tools
