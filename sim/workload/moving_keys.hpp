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
  struct Write {
    std::uint64_t key = 0;
    std::uint64_t value = 0;  // 1, 2, ...: each once a key
  };

  // REQUIRES: both are > 0.
  MovingKeys(std::uint32_t count, std::uint32_t max_writes) : max_writes_{max_writes} {
    while (in_use_.size() < count) in_use_.push_back({next_key_++, 0});
  }

  std::uint64_t read(core::Rng& rng) const { return in_use_[draw(rng)].key; }

  Write write(core::Rng& rng) {
    Write& key = in_use_[draw(rng)];
    ++key.value;
    const Write write = key;
    if (key.value == max_writes_) key = {next_key_++, 0};
    return write;
  }

 private:
  // Each key is half as likely as the one before it.
  std::size_t draw(core::Rng& rng) const {
    std::size_t index = 0;
    while (index + 1 < in_use_.size() && rng.below(2) == 0) ++index;
    return index;
  }

  std::uint32_t max_writes_;
  std::uint64_t next_key_ = 0;
  std::vector<Write> in_use_;
};

}  // namespace tools
