// What packet loss costs a TCP connection, as formulas for the judge.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "sim/base/tcp/retransmission_timeout.hpp"

namespace sim::tcp {

// For how long one lost packet can hold up the stream. Each further loss in a row doubles it.
inline core::Duration first_timeout(core::Duration round_trip) {
  return round_trip + RetransmissionTimeout::kLeastMargin;
}

// The mean throughput, by the equation of RFC 5348, section 3.1. It uses integers, to be the same on all machines.
inline std::uint64_t bits_per_second(std::uint32_t loss_ppm, core::Duration round_trip) {
  constexpr std::int64_t kOne = 1'000'000;
  constexpr std::int64_t kLeastLoss = 1'000;  // any fault shrinks the window, also on a link that loses nothing
  const auto root = [](std::int64_t ppm) { return static_cast<std::int64_t>(std::sqrt(ppm * kOne)); };
  const auto times = [](core::Duration time, std::int64_t ppm) { return time.ns / 1'000 * ppm / 1'000; };
  const std::int64_t loss = std::max<std::int64_t>(loss_ppm, kLeastLoss);
  const std::int64_t timeouts = std::min(kOne, 3 * root(loss * 3 / 8)) * loss / kOne;
  const std::int64_t backoff = kOne + (32 * loss * loss / kOne);
  const std::int64_t ns_per_segment =
      times(round_trip, root(loss * 2 / 3)) + times(first_timeout(round_trip), timeouts * backoff / kOne);
  const std::int64_t bits = std::int64_t{kSegmentBytes} * 8;
  return static_cast<std::uint64_t>((bits * core::Duration::s(1).ns / (ns_per_segment + 1)) + 1);
}

}  // namespace sim::tcp
