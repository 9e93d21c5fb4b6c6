// A hash table from digests to small values, with open addressing. It doubles when it is half full.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/prefetch.hpp"

namespace sim {

template <class Value>
class DigestMap {
 public:
  // Null: the key is not here. Several threads may ask at the same time.
  [[nodiscard]] const Value* find(const core::Digest& key) const {
    const Entry& entry = entries_[place_of(key)];
    return entry.key == key ? &entry.value : nullptr;
  }

  void prefetch(const core::Digest& key) const { core::prefetch_line(&entries_[key.low & (entries_.size() - 1)]); }

  // If the key is here, its value stays. REQUIRES: the key is not 0, which marks a free entry.
  void add(const core::Digest& key, const Value& value) {
    if (size_ * 2 >= entries_.size()) grow();
    Entry& entry = entries_[place_of(key)];
    if (entry.key != key) entry = {key, value}, ++size_;
  }

  // Adds the entries of `other`, and leaves it empty.
  void take_from(DigestMap& other) {
    if (other.size_ == 0) return;
    for (const Entry& entry : other.entries_)
      if (entry.key != core::Digest{}) prefetch(entry.key);
    add_all(other.entries_);
    other.clear();
  }

  // Keeps the memory.
  void clear() {
    if (std::exchange(size_, 0) != 0) std::ranges::fill(entries_, Entry{});
  }

 private:
  struct Entry {
    core::Digest key;
    Value value{};
  };

  // Where the key is or would be.
  [[nodiscard]] std::size_t place_of(const core::Digest& key) const {
    const std::size_t mask = entries_.size() - 1;
    std::size_t at = key.low & mask;
    while (entries_[at].key != key && entries_[at].key != core::Digest{}) at = (at + 1) & mask;
    return at;
  }

  void add_all(const std::vector<Entry>& entries) {
    for (const Entry& entry : entries)
      if (entry.key != core::Digest{}) add(entry.key, entry.value);
  }

  void grow() {
    size_ = 0;
    add_all(std::exchange(entries_, std::vector<Entry>(entries_.size() * 2)));
  }

  std::vector<Entry> entries_ = std::vector<Entry>(64);
  std::size_t size_ = 0;
};

}  // namespace sim
