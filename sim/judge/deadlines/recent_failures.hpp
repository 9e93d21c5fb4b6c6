// When a node has lately dropped out of the well quorum, for `progress`: one that does so often must not lead.
#pragma once

#include <deque>

#include "core/group/config.hpp"

namespace sim {

class RecentFailures {
 public:
  void on_failure(core::Instant at) {
    times_.push_back(at);
    if (times_.size() > kOften + 1) times_.pop_front();
  }
  // A failure that is shorter than `unnoticed` does not count.
  void on_return(core::Instant at, core::Duration unnoticed) {
    returned_ = at;
    if (last_began_within(unnoticed, at)) times_.pop_back();
  }

  [[nodiscard]] bool last_began_within(core::Duration time, core::Instant at) const {
    return !times_.empty() && at < times_.back() + time;
  }
  // More than kOften times lately, and it has been back for less than two election timeouts.
  [[nodiscard]] bool often(const core::Timing& timing, core::Instant at) const {
    return times_.size() > kOften && at <= times_.front() + timing.heartbeat_interval * kLately &&
           at < returned_ + timing.election_timeout * 2;
  }
  [[nodiscard]] bool none(const core::Timing& timing, core::Instant at) const {
    return times_.empty() || times_.back() + timing.heartbeat_interval * kLately < at;
  }

 private:
  static constexpr std::size_t kOften = 5;      // more than so many failures ...
  static constexpr std::int64_t kLately = 140;  // ... within so many heartbeat intervals

  std::deque<core::Instant> times_;
  core::Instant returned_;  // after the last of them
};

}  // namespace sim
