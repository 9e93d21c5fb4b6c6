// When a large answer counts as lost. A repeated question does not show that: over TCP, heartbeats overtake the
// connection, so the peer hears of later things while the answer is still on its way. Each needless repeat would delay
// the next answer, too.
#pragma once

#include <algorithm>

#include "core/step/context.hpp"

namespace core {

class AnswerWait {
 public:
  [[nodiscard]] Duration so_far(Instant now) const { return now - sent_; }
  [[nodiscard]] bool is_overdue(Instant now) const { return so_far(now) >= wait_; }
  [[nodiscard]] bool is_repeated() const { return repeated_; }

  // Nothing is known of the link.
  void on_first(const Context& c) { begin(c, c.config.timing.retransmit, false); }
  void on_repeat(const Context& c) { begin(c, wait_ * 2, true); }
  // The last answer has arrived, and the peer is sent what follows it. After a repeat, it may have been an earlier
  // copy, so its time is only a lower bound (Karn, Partridge, SIGCOMM 1987).
  void on_next(const Context& c) {
    begin(c, std::max(c.config.timing.retransmit + so_far(c.now) * 3, repeated_ ? wait_ : Duration{}), false);
  }

  static void fields(auto& m, auto&& visit) {
    visit("sent", m.sent_), visit("wait", m.wait_), visit("repeated", m.repeated_);
  }

 private:
  void begin(const Context& c, Duration wait, bool repeated) {
    constexpr Duration kLongest = Duration::s(8);
    sent_ = c.now;
    wait_ = std::min(wait, kLongest);
    repeated_ = repeated;
  }

  Instant sent_;
  Duration wait_;
  bool repeated_ = false;
};

}  // namespace core
