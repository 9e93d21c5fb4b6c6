// The fields of a JSON object, in their order, as nlohmann/json wants a map. Its own ordered_map searches all keys for
// each new one; this one has a hash table beside many keys. Only json.cpp includes it.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <functional>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"

namespace core {

template <class Key, class Value, class... Ignored>
class FieldMap {
  using Fields = std::vector<std::pair<Key, Value>>;

 public:
  using key_type = Key;
  using mapped_type = Value;
  using key_compare = std::equal_to<>;
  using value_type = Fields::value_type;
  using size_type = Fields::size_type;
  using iterator = Fields::iterator;
  using const_iterator = Fields::const_iterator;

  iterator begin() { return fields_.begin(); }
  iterator end() { return fields_.end(); }
  [[nodiscard]] const_iterator begin() const { return fields_.begin(); }
  [[nodiscard]] const_iterator end() const { return fields_.end(); }
  [[nodiscard]] const_iterator cbegin() const { return begin(); }
  [[nodiscard]] const_iterator cend() const { return end(); }
  [[nodiscard]] size_type size() const { return fields_.size(); }
  [[nodiscard]] size_type max_size() const { return kFree / 4; }
  [[nodiscard]] bool empty() const { return fields_.empty(); }
  void reserve(size_type count) { fields_.reserve(count); }

  // size(): there is none.
  [[nodiscard]] size_type place_of(std::string_view key) const {
    if (!slots_.empty()) return std::min<size_type>(slots_[slot_of(key)], size());
    size_type place = 0;
    while (place < size() && fields_[place].first != key) ++place;
    return place;
  }
  iterator find(std::string_view key) { return begin() + static_cast<std::ptrdiff_t>(place_of(key)); }
  Value& at(std::string_view key) {
    const iterator found = find(key);
    if (found == end()) throw std::out_of_range("no such key");
    return found->second;
  }

  // A key that is there keeps its place and its value.
  template <class Text, class Initial>
  std::pair<iterator, bool> emplace(Text&& key, Initial&& value) {
    if (const iterator found = find(key); found != end()) return {found, false};
    fields_.emplace_back(std::forward<Text>(key), std::forward<Initial>(value));
    if (2 * size() <= slots_.size())
      enter(size() - 1);
    else if (size() > kFewKeys)
      make_slots();
    return {end() - 1, true};
  }
  Value& operator[](std::string_view key) { return emplace(key, nullptr).first->second; }

  iterator erase(iterator field) {
    const iterator next = fields_.erase(field);
    make_slots();
    return next;
  }
  void clear() {
    fields_.clear();
    slots_.clear();
  }

  friend bool operator==(const FieldMap& a, const FieldMap& b) { return a.fields_ == b.fields_; }
  friend bool operator<(const FieldMap& a, const FieldMap& b) { return a.fields_ < b.fields_; }
  friend std::partial_ordering operator<=>(const FieldMap& a, const FieldMap& b) { return a.fields_ <=> b.fields_; }

 private:
  static constexpr size_type kFewKeys = 16;
  static constexpr std::uint32_t kFree = UINT32_MAX;

  // The slot of the key, or the free one that it would get.
  [[nodiscard]] size_type slot_of(std::string_view key) const {
    const size_type mask = slots_.size() - 1;
    Hasher hasher;
    hasher.text(key);
    auto slot = static_cast<size_type>(hasher.digest().high) & mask;
    while (slots_[slot] != kFree && fields_[slots_[slot]].first != key) slot = (slot + 1) & mask;
    return slot;
  }
  void enter(size_type place) { slots_[slot_of(fields_[place].first)] = static_cast<std::uint32_t>(place); }
  void make_slots() {
    slots_.assign(size() > kFewKeys ? std::bit_ceil(3 * size()) : 0, kFree);
    for (size_type place = 0; place < size() && !slots_.empty(); ++place) enter(place);
  }

  Fields fields_;
  std::vector<std::uint32_t> slots_;  // places in `fields_`, at most half of them taken; none for few keys
};

}  // namespace core
