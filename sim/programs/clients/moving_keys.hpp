// A few keys in use at a time, some much more often than others. A key that was written often enough gives way to a new
// one, so that histories of single keys stay short.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/rng.hpp"

namespace tools {

class MovingKeys {
 public:
  // REQUIRES: both are > 0.
  MovingKeys(std::uint32_t count, std::uint32_t max_writes) : max_writes_{max_writes} {
    while (in_use_.size() < count) in_use_.push_back({next_key_++, 0});
  }

  std::uint64_t read(core::Rng& rng) const { return in_use_[draw(rng)].key; }

  std::uint64_t write(core::Rng& rng) {
    InUse& drawn = in_use_[draw(rng)];
    const std::uint64_t key = drawn.key;
    if (++drawn.writes == max_writes_) drawn = {next_key_++, 0};
    return key;
  }

 private:
  struct InUse {
    std::uint64_t key = 0;
    std::uint32_t writes = 0;
  };

  // Each key is half as likely as the one before it.
  std::size_t draw(core::Rng& rng) const {
    std::size_t index = 0;
    while (index + 1 < in_use_.size() && rng.below(2) == 0) ++index;
    return index;
  }

  std::uint32_t max_writes_;
  std::uint64_t next_key_ = 0;
  std::vector<InUse> in_use_;
};

}  // namespace tools
