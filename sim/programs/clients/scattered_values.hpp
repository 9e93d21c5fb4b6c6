// The values that clients store. If they counted up, a program could keep only the highest one and make up the rest.
#pragma once

#include <cstdint>

#include "core/base/rng.hpp"

namespace tools {

// Distinct integers that the seed draws: 100 of those with three digits, then 1000 of those with four, and so on. So
// they stay short, and eight of nine numbers are never used.
class ScatteredValues {
 public:
  explicit ScatteredValues(std::uint64_t seed) : keys_{core::Rng::stream(seed, core::Purpose::client, {4})} {}

  // A Feistel network mixes the two halves of the digits. Each step can be undone, so no value comes twice.
  std::uint64_t next() {
    if (drawn_ == least_) add_digit();
    const std::uint64_t highs = 9 * least_ / lows_;
    std::uint64_t high = drawn_ / lows_, low = drawn_ % lows_;
    ++drawn_;
    core::Rng keys = keys_;
    for (int round = 0; round < 3; ++round) {
      high = (high + core::mix64(keys.next() ^ low) % highs) % highs;
      low = (low + core::mix64(keys.next() ^ high) % lows_) % lows_;
    }
    return least_ + high * lows_ + low;
  }

 private:
  void add_digit() {
    drawn_ = 0;
    least_ *= 10;
    if (lows_ * lows_ < least_) lows_ *= 10;
  }

  core::Rng keys_;
  std::uint64_t least_ = 100;  // with the present number of digits
  std::uint64_t lows_ = 10;    // how many values the lower half has
  std::uint64_t drawn_ = 0;    // with that number of digits
};

}  // namespace tools
