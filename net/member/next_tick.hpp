#pragma once

#include <chrono>

namespace tools {

// The next multiple of the period. The periodic timers of a member then come together, and wake an idle one only once.
inline std::chrono::steady_clock::time_point next_tick(std::chrono::milliseconds period) {
  const auto now = std::chrono::steady_clock::now();
  return now + (period - now.time_since_epoch() % period);
}

}  // namespace tools
