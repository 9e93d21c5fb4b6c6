// How long TCP waits for an acknowledgement: RFC 6298, with the bounds of Linux.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "core/base/time.hpp"

namespace sim::tcp {

constexpr std::size_t kSegmentBytes = 1448;  // of a stream in one packet, with an MTU of 1500

class RetransmissionTimeout {
 public:
  static constexpr core::Duration kFirst = core::Duration::s(1);  // before any measurement
  static constexpr core::Duration kLeastMargin = core::Duration::ms(200);
  static constexpr core::Duration kLongest = core::Duration::s(120);

  void measure(core::Duration round_trip) {
    const core::Duration mean = mean_.value_or(round_trip);
    variation_ = mean_ ? (variation_ * 3 + std::max(mean - round_trip, round_trip - mean)) / 4 : round_trip / 2;
    mean_ = (mean * 7 + round_trip) / 8;
  }

  // After so many timeouts in a row.
  [[nodiscard]] core::Duration after(int timeouts) const {
    constexpr int kMostDoublings = 10;
    const core::Duration first = mean_ ? *mean_ + std::max(kLeastMargin, variation_ * 4) : kFirst;
    return std::min(kLongest, first * (std::int64_t{1} << std::min(timeouts, kMostDoublings)));
  }

 private:
  std::optional<core::Duration> mean_;
  core::Duration variation_;
};

}  // namespace sim::tcp
