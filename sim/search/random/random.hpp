// Random values in the forms that random scenarios need.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>

#include "core/base/rng.hpp"
#include "core/base/time.hpp"

namespace sim {

class Random {
 public:
  explicit Random(core::Rng rng) : rng_{rng} {}

  std::uint64_t below(std::uint64_t bound) { return rng_.below(bound); }  // REQUIRES: bound > 0
  // Both included. REQUIRES: least <= most.
  std::int64_t between(std::int64_t least, std::int64_t most) {
    return least + static_cast<std::int64_t>(below(static_cast<std::uint64_t>(most - least) + 1));
  }
  bool one_in(std::uint64_t bound) { return below(bound) == 0; }
  std::uint32_t ppm(std::uint32_t most) { return static_cast<std::uint32_t>(below(most + std::uint64_t{1})); }
  // Whole milliseconds, both included.
  core::Duration ms(std::int64_t least, std::int64_t most) { return core::Duration::ms(between(least, most)); }
  // `most` often follows from a timer, which may be shorter than `least`.
  core::Duration span(core::Duration least, core::Duration most) {
    return ms(least.ns / 1'000'000, std::max(least, most).ns / 1'000'000);
  }
  // The same on a logarithmic scale: each doubling is equally likely.
  core::Duration log_span(core::Duration least, core::Duration most) {
    least = std::max(least, core::Duration::ms(1));
    std::uint64_t doublings = 1;
    for (core::Duration end = least * 2; end < most; end = end * 2) ++doublings;
    const core::Duration from = least * (std::int64_t{1} << below(doublings));
    return span(from, std::min(from * 2, most));
  }
  template <class T, std::size_t n>
  T pick(const std::array<T, n>& choices) {
    return choices[below(n)];
  }

 private:
  core::Rng rng_;
};

// Random weights for n alternatives: each is left out with probability 1/2, and the weights of the others differ by up
// to a factor of 16.
template <std::size_t n>
class WeightedChoice {
 public:
  explicit WeightedChoice(Random& random) {
    for (std::uint64_t& weight : weights_) weight = random.one_in(2) ? 0 : std::uint64_t{1} << random.below(5);
    if (total() == 0) weights_[random.below(n)] = 1;
  }

  void leave_out(std::size_t index) { weights_[index] = 0; }
  [[nodiscard]] bool any() const { return total() != 0; }
  // REQUIRES: any().
  std::size_t draw(Random& random) const {
    std::uint64_t ticket = random.below(total());
    std::size_t index = 0;
    while (ticket >= weights_[index]) ticket -= weights_[index++];
    return index;
  }

 private:
  [[nodiscard]] std::uint64_t total() const {
    std::uint64_t sum = 0;
    for (const std::uint64_t weight : weights_) sum += weight;
    return sum;
  }
  std::array<std::uint64_t, n> weights_{};
};

}  // namespace sim
