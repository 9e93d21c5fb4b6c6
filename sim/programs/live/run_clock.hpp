// The time of a live run. It all but stands until the nodes are ready, and then keeps the real clock's pace. When the
// run falls behind, it does not hurry: that would shorten faults and timeouts.
#pragma once

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/note.hpp"

namespace tools::live {

class RunClock {
 public:
  [[nodiscard]] bool holds() const { return holds_; }
  [[nodiscard]] core::Duration held() const { return held_; }
  // Real time for each unit of its own. Some must pass, since starts follow each other by timers.
  [[nodiscard]] std::int64_t slowness() const { return holds_ ? 1'000 : 1; }
  [[nodiscard]] core::Duration elapsed() const { return {(std::chrono::steady_clock::now() - origin_).count()}; }
  [[nodiscard]] core::Instant now() const { return core::Instant{} + (elapsed() - held_ - late_) / slowness(); }

  void release(core::Instant at) {
    held_ = elapsed() - (at - core::Instant{});
    holds_ = false;
  }

  // The real time that it has left out since the last call. REQUIRES: it holds.
  core::Duration take_uncounted() {
    const core::Duration before = std::exchange(uncounted_, elapsed() - (now() - core::Instant{}));
    return uncounted_ - before;
  }

  // The timeline has got only so far.
  void wait_for(core::Instant timeline) {
    if (const core::Duration lag = now() - timeline; !holds_ && lag > kLate) late_ = late_ + lag;
  }

  void add_notes(sim::Notes& notes) const {
    notes.push_back({"the scenario's time began after a wait of " + sim::in_seconds(held_) + " for the nodes"});
    if (late_ > core::Duration{})
      notes.push_back({"the run fell behind the real clock, so faults, requests and packets were up to " +
                       sim::in_seconds(late_) + " late"});
  }

 private:
  static constexpr core::Duration kLate = core::Duration::ms(50);

  std::chrono::steady_clock::time_point origin_ = std::chrono::steady_clock::now();
  bool holds_ = true;
  core::Duration held_, late_, uncounted_;
};

}  // namespace tools::live
