// How far a search goes, apart from the bounds of its model.
#pragma once

#include <cstddef>
#include <cstdint>

namespace sim {

struct SearchLimits {
  static constexpr std::uint32_t kAnyDepth = UINT32_MAX;

  std::uint64_t states = UINT64_MAX;  // that are stored
  std::uint32_t depth = kAnyDepth;    // steps in one run
  // The reductions, which only tests turn off: see sleep_sets.hpp, expander.hpp and memory.hpp.
  bool sleep_sets = true, merge_steps = true, remember_steps = true;
  // With so many processes, of about 6 kB each, a search forgets all those that no open state has, and all steps. It
  // begins with a tenth of that, and allows more as it finds states.
  std::size_t processes = 200'000;

  // A search can be split. All shards explore the runs with fewer than `split_at` external events. The state after that
  // many belongs to one of them, by its fingerprint. Runs of different shards may meet again: both follow them then.
  std::uint32_t shard = 0, shards = 1;  // shard < shards
  unsigned split_at = 1;
};

}  // namespace sim
