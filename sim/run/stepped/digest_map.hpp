// A hash table from digests to small values, with open addressing. It doubles when it is half full.
#pragma once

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
    if (used_.size() * 2 >= entries_.size()) grow();
    const std::size_t at = place_of(key);
    if (entries_[at].key != key) entries_[at] = {key, value}, used_.push_back(at);
  }

  // Adds the entries of `other`, and leaves it empty.
  void take_from(DigestMap& other) {
    for (const std::size_t at : other.used_) core::prefetch_line(&other.entries_[at]);
    for (const std::size_t at : other.used_) prefetch(other.entries_[at].key);
    for (const std::size_t at : other.used_) add(other.entries_[at].key, other.entries_[at].value);
    other.clear();
  }

  // Keeps the memory.
  void clear() {
    for (const std::size_t at : used_) entries_[at] = {};
    used_.clear();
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

  void grow() {
    used_.clear();
    for (const Entry& entry : std::exchange(entries_, std::vector<Entry>(entries_.size() * 2)))
      if (entry.key != core::Digest{}) add(entry.key, entry.value);
  }

  std::vector<Entry> entries_ = std::vector<Entry>(64);
  std::vector<std::size_t> used_;  // places of the entries: a map that is often emptied has far more free ones
};

}  // namespace sim
