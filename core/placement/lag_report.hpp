// What a follower says about its link to the leader, in the field `rate` of its heartbeats: one send window per lag, in
// bytes per second. Members of all releases understand that.
#pragma once

#include <algorithm>

#include "core/order/outbox.hpp"
#include "core/placement/link_meter.hpp"

namespace core {

struct LagReport {
  std::uint64_t rate = 0;  // 0: the lag is not worth a report

  static LagReport of(const Config& config, Duration lag) {
    return {lag > heartbeats(config, 1) / lag::kNoise ? kRateTimesLag / static_cast<std::uint64_t>(lag.ns) : 0};
  }
  // The follower's events wait, and its links to the other voters are better than that to the leader.
  static LagReport complaint() { return {1}; }

  [[nodiscard]] bool is_complaint() const { return rate == complaint().rate; }
  [[nodiscard]] Duration lag(const Config& config) const {
    if (rate == 0) return {};
    return std::min(Duration{static_cast<std::int64_t>(kRateTimesLag / rate)}, heartbeats(config, lag::kLost));
  }

 private:
  static constexpr std::uint64_t kRateTimesLag = std::uint64_t{kWindowBytes} * Duration::s(1).ns;
};

}  // namespace core
