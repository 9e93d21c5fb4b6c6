// The clock of a node: monotonic. Live runs of a scenario let it drift.
#pragma once

#include <chrono>
#include <ctime>

#include "core/base/time.hpp"

namespace net {

// The machine's monotonic clock, shared by all processes on it.
inline core::Instant machine_time() {
  return {std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count()};
}

// Unlike machine_time(), it goes on while the machine is suspended: for leases.
inline core::Instant time_since_boot() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return {std::int64_t{now.tv_sec} * 1'000'000'000 + now.tv_nsec};
}

// For how long the calling thread has computed.
inline core::Duration thread_time() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return {std::int64_t{used.tv_sec} * 1'000'000'000 + used.tv_nsec};
}

class Clock {
 public:
  virtual ~Clock() = default;
  [[nodiscard]] virtual core::Instant now() const { return machine_time(); }
  // The machine's time at which this clock shows `shown`.
  [[nodiscard]] virtual core::Instant to_machine_time(core::Instant shown) const { return shown; }
};

}  // namespace net
