// Sets of and tables over small numbers, for the checkers. Plain vectors, for speed.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "core/base/bits.hpp"

namespace sim {

// A set of small numbers that grows as needed.
class BitSet {
 public:
  [[nodiscard]] bool has(std::size_t i) const {
    return i / 64 < words_.size() && (words_[i / 64] >> (i % 64) & 1) != 0;
  }
  void insert(std::size_t i) {
    if (i / 64 >= words_.size()) words_.resize(i / 64 + 1);
    words_[i / 64] |= std::uint64_t{1} << (i % 64);
  }
  void erase(std::size_t i) {
    if (has(i)) words_[i / 64] &= ~(std::uint64_t{1} << (i % 64));
  }
  void clear() { words_.clear(); }
  void add(const BitSet& other) {
    if (other.words_.size() > words_.size()) words_.resize(other.words_.size());
    for (std::size_t i = 0; i < other.words_.size(); ++i) words_[i] |= other.words_[i];
  }
  [[nodiscard]] std::size_t count() const {
    std::size_t total = 0;
    for (const std::uint64_t word : words_) total += core::count_ones(word);
    return total;
  }

  // The number of elements in both sets.
  [[nodiscard]] std::size_t count_common(const BitSet& other) const {
    std::size_t total = 0;
    for (std::size_t i = 0; i < words_.size() && i < other.words_.size(); ++i)
      total += core::count_ones(words_[i] & other.words_[i]);
    return total;
  }

  // The elements that are not in `other`.
  [[nodiscard]] BitSet minus(const BitSet& other) const {
    BitSet left = *this;
    for (std::size_t i = 0; i < left.words_.size() && i < other.words_.size(); ++i) left.words_[i] &= ~other.words_[i];
    return left;
  }

  [[nodiscard]] bool equals(const BitSet& other) const {
    return count() == other.count() && count() == count_common(other);
  }

  // Calls `use(number)` for each element, ascending.
  void each(auto&& use) const {
    any([&](std::size_t number) { return use(number), false; });
  }
  // Likewise, until `holds` returns true.
  bool any(auto&& holds) const {
    for (std::size_t i = 0; i < words_.size(); ++i)
      for (std::uint64_t word = words_[i]; word != 0; word &= word - 1)
        if (holds(i * 64 + static_cast<std::size_t>(std::countr_zero(word)))) return true;
    return false;
  }

 private:
  std::vector<std::uint64_t> words_;
};

// Values by number; T{} where none was set. Numbers are contiguous from 0 or 1, so a vector holds them. A number far
// beyond the others, which only a broken run has, goes to a map, so that the gap costs no memory.
template <class T>
class GrowingTable {
 public:
  [[nodiscard]] T get(std::uint64_t i) const {
    if (i < near_.size()) return near_[i];
    const auto found = far_.find(i);
    return found == far_.end() ? T{} : found->second;
  }
  // Valid until the next call.
  T& at(std::uint64_t i) {
    if (i < near_.size()) return near_[i];
    return i - near_.size() < kGap ? grow(i) : far_[i];
  }

 private:
  static constexpr std::uint64_t kGap = 4096;

  T& grow(std::uint64_t i) {
    near_.resize(i + 1);
    while (!far_.empty() && far_.begin()->first <= i) {
      near_[far_.begin()->first] = far_.begin()->second;
      far_.erase(far_.begin());
    }
    return near_[i];
  }

  std::vector<T> near_;
  std::map<std::uint64_t, T> far_;
};

}  // namespace sim
