// Asks for memory that will be needed soon. Changes nothing. Ten such requests at once take as long as one.
#pragma once

#include <cstddef>

namespace core {

constexpr std::size_t kCacheLine = 64;  // bytes

inline void prefetch_line(const void* address) {
  __builtin_prefetch(address);
  asm("");  // else g++ takes a function that only fetches for one that does nothing, and leaves out its calls
}

template <class T>
void prefetch_all_of(const T& value) {
  const char* const first = reinterpret_cast<const char*>(&value);
  for (std::size_t at = 0; at < sizeof value; at += kCacheLine) prefetch_line(first + at);
  if (alignof(T) < kCacheLine) prefetch_line(first + sizeof value - 1);
}

}  // namespace core
