// Shrinks a failing scenario: replays many smaller variations in several threads and returns the smallest one that
// still fails in the same way.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/hunt/failure.hpp"
#include "sim/hunt/shrink.hpp"

namespace tools {

struct ShrinkRequest {
  const sim::Scenario* scenario = nullptr;
  std::uint64_t seed = 1;
  unsigned threads = 0;                  // 0: one for each core
  bool progress = false;                 // show the progress on stderr
  std::optional<core::Duration> time{};  // real time after which it ends; if left out, a limit of work
};

struct ShrinkResult {
  sim::Failure before;  // of the given scenario
  sim::Shrunk shrunk;   // its scenario contains the seed with which it fails
  sim::Failure after;   // of the shrunk scenario; it is_same() as `before`
};

// nullopt: the scenario passes. Without `time` the result does not depend on the number of threads. After Ctrl-C, or
// when the time is up, it is the smallest scenario so far, and `one_minimal` is false. Throws CutShort if Ctrl-C
// comes during the first run of programs.
std::optional<ShrinkResult> shrink_failure(const ShrinkRequest& request);

}  // namespace tools
