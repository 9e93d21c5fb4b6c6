// Which entries of a leader should have been acknowledged by now, if they did not wait in queues. How far away the
// voters are, and how slow their disks, the first entry of the epoch has shown (a base round trip, as in TCP Vegas:
// Brakmo, O'Malley, Peterson, SIGCOMM 1994).
#pragma once

#include <optional>
#include <utility>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace core {

class OverdueEntries {
 public:
  explicit OverdueEntries(Instant epoch_begun) : marked_at_{epoch_begun} {}

  void on_commit(Instant now) {
    if (!round_trip_) round_trip_ = now - marked_at_;
  }
  void on_heartbeat(Instant now, Seq log_end) {
    if (!round_trip_ || now < marked_at_ + *round_trip_ * 2) return;
    end_ = std::exchange(marked_, log_end);
    marked_at_ = now;
  }
  // The entries up to here were there a heartbeat and two round trips ago.
  [[nodiscard]] Seq end() const { return end_; }

  static void fields(auto& m, auto&& visit) {
    visit("round_trip", m.round_trip_), visit("marked_at", m.marked_at_), visit("marked", m.marked_);
    visit("end", m.end_);
  }

 private:
  std::optional<Duration> round_trip_;
  Instant marked_at_;
  Seq marked_ = 0, end_ = 0;
};

}  // namespace core
