// A running 128-bit hash of a sequence of words and bytes: equal input, equal digest, on every machine.
// Not cryptographic. Two SplitMix64-style lanes that each absorb every word, with different constants.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "core/base/rng.hpp"

namespace core {

struct Digest {
  std::uint64_t high = 0, low = 0;
  friend bool operator==(const Digest&, const Digest&) = default;
  [[nodiscard]] std::string hex() const;  // 32 lower-case digits
};

class Hasher {
 public:
  void word(std::uint64_t value) {
    a_ = (a_ ^ value) * 0x9E3779B97F4A7C15ULL;
    a_ ^= a_ >> 32;
    b_ = (b_ + value) * 0xD6E8FEB86659FD93ULL;
    b_ ^= b_ >> 29;
    ++length_;
  }
  void text(std::string_view bytes) {
    word(bytes.size());
    words(bytes);
  }
  // A part of a text. REQUIRES: it is the last one, or its size is a multiple of eight.
  void words(std::string_view bytes) {
    for (; bytes.size() >= 8; bytes.remove_prefix(8)) word(number_of({bytes.data(), 8}));
    if (!bytes.empty()) word(number_of(bytes));
  }
  [[nodiscard]] Digest digest() const { return {mix64(a_ ^ length_), mix64(b_ + length_)}; }

 private:
  // Up to eight bytes as a number, little-endian on every machine.
  static std::uint64_t number_of(std::string_view bytes) {
    std::uint64_t value = 0;
    if (std::endian::native == std::endian::little && bytes.size() == 8) {
      std::memcpy(&value, bytes.data(), 8);
      return value;
    }
    for (std::size_t i = bytes.size(); i > 0; --i) value = value << 8 | static_cast<unsigned char>(bytes[i - 1]);
    return value;
  }

  std::uint64_t a_ = 0x243F6A8885A308D3ULL, b_ = 0x13198A2E03707344ULL, length_ = 0;
};

}  // namespace core
