// The receiving end of a TCP stream. It knows the places of bytes, not their contents, and its buffer is never full.
#pragma once

#include <algorithm>
#include <map>

#include "sim/base/tcp/sender.hpp"

namespace sim::tcp {

class Receiver {
 public:
  // Each segment is acknowledged at once.
  Ack on_segment(const Segment& segment) {
    if (segment.begin > received_) {
      std::uint64_t& end = early_[segment.begin];
      end = std::max(end, segment.end);
    } else if (segment.end >= received_) {
      received_ = segment.end;
      echo_ = segment.sent;
    }
    for (auto next = early_.begin(); next != early_.end() && next->first <= received_; next = early_.erase(next))
      received_ = std::max(received_, next->second);
    return {.received = received_, .transmission = segment.transmission, .echo = echo_};
  }

 private:
  std::uint64_t received_ = 0;
  std::map<std::uint64_t, std::uint64_t> early_;  // from begin to end, behind a gap
  core::Instant echo_;
};

}  // namespace sim::tcp
