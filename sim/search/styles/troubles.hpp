// The faults that can strike any nodes at any time and for any length, with drawn values.
#pragma once

#include "sim/search/styles/draft.hpp"

namespace sim {

enum class Trouble : std::uint8_t {
  isolate,
  partition,
  cut,
  link,
  pause,
  drift,
  step,
  slow_disk,
  hanging_disk,
  full_disk,
  io_error,
  rolling_restart,
  stop
};
using Troubles = std::vector<Trouble>;

// Without those that are not allowed, or that can have no effect.
Troubles allowed_of(const Draft& draft, Troubles troubles);
Troubles usual_troubles(const Draft& draft);             // the allowed ones; the likelier, the more often
Trouble one_of(Draft& draft, const Troubles& troubles);  // REQUIRES: there is one

// `who`: for links, one end or side. REQUIRES: a rolling restart has a time as its trigger.
void add_trouble(Draft& draft, Trouble trouble, const Target& who, const Trigger& trigger, Duration lasts);

// In some runs, each clock is as fast or as slow as it may be, from the start to the calm. Only then does a lease show
// whether its margin suffices.
void hold_clocks_at_bounds(Draft& draft);

}  // namespace sim
