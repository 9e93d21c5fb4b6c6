// Events in a 4-ary heap in one array, which has few cache misses even with a million.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/base/queue/due.hpp"

namespace sim {

class DueHeap {
 public:
  void push(const Due due) {
    if (size_ == heap_.size()) heap_.resize(2 * size_ + 64);
    std::size_t hole = size_++;
    for (; hole > 0 && before(due, heap_[(hole - 1) / 4]); hole = (hole - 1) / 4) heap_[hole] = heap_[(hole - 1) / 4];
    heap_[hole] = due;
  }

  // Both REQUIRE: size() > 0.
  [[nodiscard]] const Due& top() const { return heap_.front(); }
  Due pop() {
    const Due first = heap_.front();
    --size_;
    if (size_ > 0) sink(heap_[size_]);
    return first;
  }

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  static constexpr std::size_t kCached = 256;  // the children of the places before this one stay in the cache

  // Fills the hole at the root with `due`.
  void sink(const Due due) {
    std::size_t hole = 0;
    for (std::size_t child = 1; child < size_; child = 4 * hole + 1) {
      if (child >= kCached && 4 * child + 16 < size_)  // which of their children come next, the processor cannot guess
        for (std::size_t i = 1; i <= 16; i += 2) __builtin_prefetch(&heap_[4 * child + i]);
      const std::size_t least = least_of(child, std::min(child + 4, size_));
      if (!before(heap_[least], due)) break;
      heap_[hole] = heap_[least];
      hole = least;
    }
    heap_[hole] = due;
  }

  [[nodiscard]] std::size_t least_of(std::size_t first, std::size_t end) const {
    if (first + 4 == end) {  // two comparisons at a time
      const std::size_t a = first + (before(heap_[first + 1], heap_[first]) ? 1 : 0);
      const std::size_t b = first + (before(heap_[first + 3], heap_[first + 2]) ? 3 : 2);
      return before(heap_[b], heap_[a]) ? b : a;
    }
    std::size_t least = first;
    for (std::size_t i = first + 1; i < end; ++i) least = before(heap_[i], heap_[least]) ? i : least;
    return least;
  }

  std::vector<Due> heap_;  // and spare places: so an insertion calls nothing
  std::size_t size_ = 0;
};

}  // namespace sim
