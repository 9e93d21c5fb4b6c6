// The states that were visited, by their fingerprints: a hash table with open addressing that doubles when it is full.
// It takes 16 bytes per entry, or 24 with sleep sets. Two states with the same 128-bit fingerprint would be taken for
// one; with a hundred million states the probability of any such pair is below 1 in 10^22.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/prefetch.hpp"

namespace sim {

class Visited {
 public:
  // `sleeps`: sleep sets are used; see sleep_sets.hpp.
  explicit Visited(bool sleeps = false) : sleeps_{sleeps}, fingerprints_(1 << 16), asleep_(sleeps ? 1 << 16 : 0) {}

  void prefetch(const core::Digest& fingerprint) const {
    core::prefetch_line(&fingerprints_[fingerprint.low & (fingerprints_.size() - 1)]);
  }

  // visit() would find nothing to do. Several threads may ask at the same time.
  [[nodiscard]] bool covers(const core::Digest& fingerprint, std::uint64_t asleep) const {
    const std::size_t at = find(fingerprint);
    return fingerprints_[at] == fingerprint && (!sleeps_ || (asleep_[at] & ~asleep) == 0);
  }

  struct Visit {
    bool fresh;           // the state was not seen before
    std::uint64_t woken;  // steps that were asleep at each earlier visit and are not now
  };
  // The state was reached with these steps asleep. REQUIRES: `asleep` is 0 unless sleep sets are used.
  Visit visit(const core::Digest& fingerprint, std::uint64_t asleep) {
    if (size_ * 4 >= fingerprints_.size() * 3) grow();
    const std::size_t at = find(fingerprint);
    const bool fresh = fingerprints_[at] == core::Digest{};
    if (fresh) ++size_, fingerprints_[at] = fingerprint;
    if (!sleeps_) return {fresh, 0};
    const std::uint64_t slept = fresh ? asleep : asleep_[at];
    asleep_[at] = slept & asleep;
    return {fresh, slept & ~asleep};
  }

 private:
  // Index where the state is or would be stored. A fingerprint of 0 marks a free entry.
  [[nodiscard]] std::size_t find(const core::Digest& fingerprint) const {
    const std::size_t mask = fingerprints_.size() - 1;
    std::size_t at = fingerprint.low & mask;
    while (fingerprints_[at] != core::Digest{} && fingerprints_[at] != fingerprint) at = (at + 1) & mask;
    return at;
  }

  void grow() {
    const std::vector<core::Digest> fingerprints =
        std::exchange(fingerprints_, std::vector<core::Digest>(fingerprints_.size() * 2));
    const std::vector<std::uint64_t> asleep = std::exchange(asleep_, std::vector<std::uint64_t>(asleep_.size() * 2));
    for (std::size_t i = 0; i < fingerprints.size(); ++i) {
      if (fingerprints[i] == core::Digest{}) continue;
      const std::size_t at = find(fingerprints[i]);
      fingerprints_[at] = fingerprints[i];
      if (sleeps_) asleep_[at] = asleep[i];
    }
  }

  bool sleeps_;
  std::vector<core::Digest> fingerprints_;
  std::vector<std::uint64_t> asleep_;  // by the same index; empty unless sleep sets are used
  std::size_t size_ = 0;
};

}  // namespace sim
