#include "sim/kernel/state/thread_order.hpp"

#include <algorithm>

namespace tools::program {

constexpr std::uint64_t kAllPoints = 1'000'000;  // ppm

std::int64_t ThreadOrder::begin_step(core::Instant now) {
  const core::Duration time = now - core::Instant{};
  random_ =
      switches_.share_ppm > 0 && time >= switches_.from && time < switches_.until.value_or(core::Duration::forever());
  if (!random_) return kNoSwitch;
  if (now != step_) draws_ = core::Rng{core::mix64(seed_ + core::mix64(static_cast<std::uint64_t>(now.ns)))};
  step_ = now;
  hands_over_ = draws_.below(kAllPoints) < 5 * std::uint64_t{switches_.share_ppm};
  return 1 + static_cast<std::int64_t>(draws_.below(kAllPoints / switches_.share_ppm));
}

// The call at which a thread was held comes again, and is a point again.
std::int64_t ThreadOrder::points_to_next_switch() {
  return 2 + static_cast<std::int64_t>(draws_.below(2 * kAllPoints / switches_.share_ppm - 1));
}

// Most stalls are short, as under a real scheduler.
core::Duration ThreadOrder::stall() {
  const auto most = static_cast<std::uint64_t>(switches_.stall.ns) >> (2 * draws_.below(3));
  return std::max(core::Duration::us(1), core::Duration{static_cast<std::int64_t>(draws_.below(most))});
}

}  // namespace tools::program
