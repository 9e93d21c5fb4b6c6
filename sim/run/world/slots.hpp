// Values that are known by a small number, which an event can carry. Free numbers are used again.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace sim {

template <class T>
struct Slots {
  std::vector<T> entries;
  std::vector<std::uint32_t> unused;

  std::uint32_t take() {
    if (unused.empty()) {
      entries.emplace_back();
      return static_cast<std::uint32_t>(entries.size() - 1);
    }
    const std::uint32_t index = unused.back();
    unused.pop_back();
    return index;
  }
  std::uint32_t put(T value) {
    const std::uint32_t index = take();
    entries[index] = std::move(value);
    return index;
  }
  T release(std::uint32_t index) {
    unused.push_back(index);
    return std::move(entries[index]);
  }
  [[nodiscard]] std::size_t in_use() const { return entries.size() - unused.size(); }
};

}  // namespace sim
