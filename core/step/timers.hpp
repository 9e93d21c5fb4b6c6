// When each timer of a node is due.
#pragma once

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/time.hpp"
#include "core/step/timer.hpp"

namespace core {

class Timers {
 public:
  Timers() { due_.fill(Instant::never()); }

  void set(Timer timer, Instant due) {
    const Instant before = std::exchange(due_[static_cast<std::size_t>(timer)], due);
    if (due <= earliest_)
      earliest_ = due;
    else if (before == earliest_)
      earliest_ = *std::ranges::min_element(due_);
  }
  // Only ever earlier than it was.
  void set_earlier(Timer timer, Instant due) { set(timer, std::min(this->due(timer), due)); }
  void stop(Timer timer) { set(timer, Instant::never()); }

  [[nodiscard]] Instant due(Timer timer) const { return due_[static_cast<std::size_t>(timer)]; }
  [[nodiscard]] bool runs(Timer timer) const { return due(timer) != Instant::never(); }
  [[nodiscard]] Instant earliest() const { return earliest_; }

  static void fields(auto& m, auto&& visit) { visit("due", m.due_); }

 private:
  std::array<Instant, kTimers> due_{};
  Instant earliest_ = Instant::never();  // of these: asked after each input, and seldom another one than before
};

}  // namespace core
