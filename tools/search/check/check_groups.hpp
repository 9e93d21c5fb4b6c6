// `check`: explores everything that can happen to a small group within its bounds.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/run/stepped/state.hpp"
#include "sim/search/states/search_limits.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

struct CheckOptions {
  std::string file;  // "": a group of `nodes`
  std::size_t nodes = 3;
  sim::Bounds bounds;
  bool has_own_scope = false;                       // one of these was given
  sim::SearchLimits limits{.states = 100'000'000};  // they take 2 GB beside what it remembers; a few more, 4
  std::optional<core::Duration> time;               // real time
  std::string out;                                  // the file for a counterexample; "": check-INVARIANT.yaml
  std::string shard;                                // as in FuzzOptions
  unsigned threads = 0;                             // 0: one for each core
  bool json = false;
  std::vector<std::string> merge;  // results of shards
  std::string program;             // as it was called
};

ExitCode check_groups(const CheckOptions& options);

ExitCode check_shards(const CheckOptions& options);

}  // namespace tools
