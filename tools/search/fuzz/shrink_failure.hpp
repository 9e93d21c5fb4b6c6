// Shrinks a failing scenario: replays many smaller variations in several threads and returns the smallest one that
// still fails in the same way.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink.hpp"

namespace tools {

constexpr const char* kCannotRepeat =
    "the same run does not always fail in the same way, so it cannot be shrunk. The nodes depend on something that is "
    "not simulated, such as a process id or an address; `run --twice` shows where two runs part";

constexpr unsigned kTriedSeeds = 10;

struct ShrinkResult {
  sim::Failure before;  // of the given scenario
  sim::Shrunk shrunk;   // its scenario contains the seed with which it fails
  sim::Failure after;   // of the shrunk scenario; it is_same() as `before`
  std::optional<unsigned> failing_seeds{};  // of 1 to kTriedSeeds, by the same rule; no value: they were not tried
};

struct ShrinkRequest {
  const sim::Scenario* scenario = nullptr;
  std::uint64_t seed = 1;
  unsigned threads = 0;                  // 0: one for each core
  bool progress = false;                 // show the progress on stderr
  std::optional<core::Duration> time{};  // real time after which it ends, in place of the limit of work
  bool limits_work = false;              // in spite of `time`
  std::optional<sim::Failure> known{};   // how the scenario fails, which saves a run
  std::function<void(const ShrinkResult&)> on_smaller{};  // for programs and servers: gets each step, if set
};

// nullopt: the scenario passes. Without `time` the result does not depend on the number of threads. After Ctrl-C, or
// when the time is up, it is the smallest scenario so far, and `one_minimal` is false. A TimeLimit of the caller ends
// the runs of programs in its own thread, too. Throws CutShort if that happens before their failure is known.
std::optional<ShrinkResult> shrink_failure(const ShrinkRequest& request);

}  // namespace tools
