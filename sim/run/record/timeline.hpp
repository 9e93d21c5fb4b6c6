// Virtual time: the present instant and the queue of all events to come. Everything in a run is an event here.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/time.hpp"
#include "sim/base/queue/event_queue.hpp"

namespace sim {

class Timeline {
 public:
  [[nodiscard]] core::Instant now() const { return now_; }

  // Schedules an event; one in the past happens now. Returns the insertion number, which is unique in the run.
  // Inlined, the event stays in registers: that saves a twentieth of the time of a message.
  [[gnu::always_inline]] std::uint64_t push(Due due) {
    due.at = std::max(due.at, now_);
    return queue_.push(due);
  }

  [[nodiscard]] core::Instant next_at() { return queue_.empty() ? core::Instant::never() : queue_.top().at; }

  // See EventQueue.
  [[nodiscard]] std::span<const Due> look_ahead() const { return queue_.look_ahead(); }

  void move_all(auto&& time_of) { queue_.move_all(time_of); }  // REQUIRES: to no time before now()

  // Uses up an insertion number, for something that happens at once and needs no event.
  std::uint64_t next_insertion_number() { return queue_.next_insertion_number(); }

  // Advances the time to the next event and returns it in `due`. False: none is due up to `end`.
  bool next(core::Instant end, Due& due) {
    const bool is_due = queue_.pop_until(end, due);
    now_ = is_due ? due.at : end;
    return is_due;
  }

 private:
  core::Instant now_;
  EventQueue queue_;
};

}  // namespace sim
