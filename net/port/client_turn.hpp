// One turn of the event loop in which a node works for clients. Members, timers and /health wait meanwhile.
#pragma once

#include <algorithm>
#include <chrono>

#include "net/port/clock.hpp"

namespace net {

class ClientTurn {
 public:
  // After this, no further request is begun.
  [[nodiscard]] core::Instant deadline() const { return begun_ + core::Duration::ms(2); }

  // How long these clients have to wait if the turn ends now; usually zero. A request cannot be interrupted, and the
  // largest take a tenth of a second. A leader that stalls in one of four heartbeat intervals is relieved
  // (core/placement/reserve.cpp): so each of a node's two ports gets an eighth of the time for them. Only work counts,
  // and not the time in which the process was paused or had to wait for a processor.
  [[nodiscard]] std::chrono::nanoseconds rest() const {
    if (machine_time() - begun_ <= kLong) return {};  // that clock needs no system call
    const core::Duration excess = thread_time() - worked_before_ - kLong;
    return std::chrono::nanoseconds(std::clamp(excess * 7, core::Duration{}, kLongestRest).ns);
  }

 private:
  static constexpr core::Duration kLong = core::Duration::ms(50), kLongestRest = core::Duration::s(2);

  core::Instant begun_ = machine_time();
  core::Duration worked_before_ = thread_time();
};

}  // namespace net
