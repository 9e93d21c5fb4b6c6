// A latency distribution, prepared so that a draw turns one random word into one duration, with integers only.
//
// Normal, lognormal and exponential distributions become a table of 4096 cells of equal probability. Within a cell the
// value is interpolated linearly between the quantiles at its edges. The two outer edges lie half a cell inside, so
// values less likely than 1 in 8192 on either side are never drawn. The least latency is 1 ns, also where a wide normal
// distribution would give a negative one.
//
// The judge asks only for the extremes, and many links carry few messages. So each part of a table is computed when a
// draw first needs it, and a table must not be shared between threads.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

class LatencyTable {
 public:
  // REQUIRES: a, b >= 0; uniform: a <= b; lognormal: 0 < a <= b.
  explicit LatencyTable(const Latency& latency);

  // Monotone: a greater word gives an equal or greater latency.
  [[nodiscard]] Duration at(std::uint64_t word) const {
    if (quantiles_.empty()) return {least_ + static_cast<std::int64_t>(share(word, span_))};
    const std::size_t cell = word >> (64 - kCellBits);
    if (quantiles_[cell] == kUnknown || quantiles_[cell + 1] == kUnknown) compute_part_with(cell);
    const auto width = static_cast<std::uint64_t>(quantiles_[cell + 1] - quantiles_[cell]);
    return {quantiles_[cell] + static_cast<std::int64_t>(share(word << kCellBits, width))};
  }

 private:
  static constexpr int kCellBits = 12;
  static constexpr std::size_t kCells = std::size_t{1} << kCellBits;
  static constexpr std::size_t kCellsOfPart = 15;  // their 16 edges are computed side by side
  static constexpr std::int64_t kUnknown = 0;

  void compute_part_with(std::size_t cell) const;

  // whole * fraction / 2^64, rounded down.
  static std::uint64_t share(std::uint64_t fraction, std::uint64_t whole) {
    __extension__ using Wide = unsigned __int128;
    return static_cast<std::uint64_t>(static_cast<Wide>(fraction) * whole >> 64);
  }

  std::int64_t least_ = 1;                       // fixed, uniform: ns
  std::uint64_t span_ = 1;                       // fixed, uniform: number of possible values
  mutable std::vector<std::int64_t> quantiles_;  // other shapes: kCells + 1 ascending values, ns, or kUnknown
  Latency latency_;
  double sigma_ = 0;  // lognormal: of the logarithm
};

}  // namespace sim
