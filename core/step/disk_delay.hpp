// How long the messages of this node wait for its disk: with each heartbeat it sends one to itself, unless the last one
// is still under way. Without that it could not know that others hear it late.
#pragma once

#include <utility>

#include "core/step/context.hpp"

namespace core {

class DiskDelay {
 public:
  // A message waits for so many syncs at most: the one in progress, and the one that covers the writes before it.
  static constexpr std::int64_t kSyncs = 2;

  void measure(const Context& c) {
    if (sent_ != Instant::never()) return;
    sent_ = c.now;
    c.send_back(Heartbeat{});
  }
  // The message is back. Returns its delay.
  Duration on_return(Instant now) { return now - std::exchange(sent_, Instant::never()); }
  // Of the message that is under way; zero: none is.
  [[nodiscard]] Duration so_far(Instant now) const { return sent_ == Instant::never() ? Duration{} : now - sent_; }

  static void fields(auto& m, auto&& visit) { visit("sent", m.sent_); }

 private:
  Instant sent_ = Instant::never();  // never: none is under way
};

}  // namespace core
