// Tells a single silence of the leader, such as a pause, from silences that recur.
#pragma once

#include <optional>

#include "core/placement/link_meter.hpp"

namespace core {

class SilenceWatch {
 public:
  // With each heartbeat.
  bool is_single_silence(const Context& c, Instant last_heard) {
    if (c.now - last_heard <= heartbeats(c.config, lag::kSilence)) {
      previous_end_ = last_silent_;
      return false;
    }
    last_silent_ = c.now;
    return !previous_end_ || last_heard > *previous_end_ + heartbeats(c.config, lag::kRecurs);
  }

  // The next one could fall between the rare probes of a link that seems well.
  [[nodiscard]] bool may_recur(const Context& c) const {
    return last_silent_ && c.now <= *last_silent_ + heartbeats(c.config, lag::kRecurs);
  }

 private:
  std::optional<Instant> last_silent_;
  std::optional<Instant> previous_end_;  // of the last silence that is over
};

}  // namespace core
