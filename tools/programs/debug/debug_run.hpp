// `debug`: finds the moment of a failure, and replays the run up to there.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace tools {

struct DebugOptions {
  std::string file;
  std::optional<std::uint64_t> seed;
  std::vector<std::string> overrides;
  std::string tested;  // --program
  std::string node;    // "": that of the failure, or else all
  std::optional<core::Duration> at;
  std::optional<std::uint32_t> record;  // its place in the trace
  bool unabridged = false;
  std::vector<std::string> command;  // see Breakpoint
};

// Returns the exit code of the command, or 0. Throws BadInput and CutShort.
int debug_run(const DebugOptions& options);

}  // namespace tools
