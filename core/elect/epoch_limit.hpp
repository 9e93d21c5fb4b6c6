// The highest epoch that a node believes. Without a limit, one message could use up all epochs, and the group could
// never elect a leader again. The limit stays ahead of the epochs that peers name, but rises by at most kStep a second:
// so epochs last for 34 years of incessant lies, and a node that is far behind still catches up.
#pragma once

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace core {

class EpochLimit {
 public:
  static constexpr Epoch kStep = 1 << 16;

  explicit EpochLimit(Epoch promised) : limit_{promised + 2 * kStep} {}

  // A peer names this epoch. False: it is too far ahead, for now.
  bool admits(Epoch epoch, Instant now) {
    if (epoch > limit_ - kStep && now >= next_step_) {
      limit_ += kStep;
      next_step_ = now + Duration::s(1);
    }
    return epoch <= limit_;
  }

 private:
  Epoch limit_;
  Instant next_step_;
};

}  // namespace core
