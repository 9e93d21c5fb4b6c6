// The future events of a run, earliest first. Events at the same instant: first those that the scenario asks for,
// ordered by kind and then by insertion; after them all others, by insertion. So the order does not depend on how the
// queue is built, nor on how early the scenario's events were inserted: a fault drawn at random and the same fault
// written in the file happen in the same order.
//
// Most events are messages and timers of the next second, and wait in a wheel. All others are in a heap.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "sim/base/queue/due_heap.hpp"
#include "sim/base/queue/due_wheel.hpp"

namespace sim {

class EventQueue {
 public:
  // Uses up the next insertion number without an event.
  std::uint64_t next_insertion_number() { return ++insertions_; }

  // Returns the insertion number. REQUIRES: due.at >= 0.
  [[gnu::always_inline]] std::uint64_t push(Due due) {
    const std::uint64_t number = next_insertion_number();
    due.rank = static_cast<std::uint64_t>(std::min(due.kind(), Due::Kind::deliver)) * Due::kInsertionsMax | number;
    const bool ranks_by_insertion = due.kind() >= Due::Kind::deliver;
    ranks_by_insertion && wheel_.has_place_for(due.at) ? wheel_.push(due) : heap_.push(due);
    return number;
  }

  // REQUIRES: !empty().
  [[nodiscard]] const Due& top() { return is_next_in_wheel(core::Instant::never()) ? wheel_.top() : heap_.top(); }

  // Moves the top into `due`. False: there is no event up to `end`.
  bool pop_until(core::Instant end, Due& due) {
    const bool is_in_wheel = is_next_in_wheel(end);
    if (!is_in_wheel && heap_.size() == 0) return false;
    if ((is_in_wheel ? wheel_.top() : heap_.top()).at > end) return false;
    due = is_in_wheel ? wheel_.pop() : heap_.pop();
    return true;
  }

  // Gives each event the time that `time_of` returns for it. Events of one instant keep their order.
  void move_all(auto&& time_of) {
    DueHeap moved;
    for (Due due; pop_until(core::Instant::never(), due);) {
      due.at = time_of(due);
      moved.push(due);
    }
    heap_ = std::move(moved);
    wheel_ = {};
  }

  // Events that come soon, in order; others may come between them. Valid until the queue changes.
  [[nodiscard]] std::span<const Due> look_ahead() const { return wheel_.present(); }

  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] std::size_t size() const { return wheel_.size() + heap_.size(); }

 private:
  // The wheel does not turn beyond `end` or the heap's first event: all that is pushed meanwhile would go to the heap.
  bool is_next_in_wheel(core::Instant end) {
    const bool has_others = heap_.size() > 0;
    if (!wheel_.has_present()) wheel_.turn(has_others ? std::min(heap_.top().at, end) : end);
    return wheel_.has_present() && (!has_others || before(wheel_.top(), heap_.top()));
  }

  std::uint64_t insertions_ = 0;
  DueHeap heap_;
  DueWheel wheel_;
};

}  // namespace sim
