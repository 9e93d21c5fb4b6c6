// The part of a campaign that this process does. The user names it, or a tool that starts many processes: Slurm, MPI,
// Kubernetes' indexed jobs. The runs of a shard depend only on its number and the number of shards.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace tools {

struct Shard {
  std::uint32_t index = 1;  // 1..count
  std::uint32_t count = 1;
  friend bool operator==(const Shard&, const Shard&) = default;
};

using Environment = std::function<const char*(const char* name)>;  // as getenv: nullptr if it is not set

struct ShardChoice {
  std::optional<Shard> shard;   // nullopt: this process does all runs
  std::string from;             // the environment variable with the number; "": the user gave it
  bool may_be_ignored = false;  // only srun or MPICH says so, whose tasks may each run a search that cannot be divided
};

// `text`: "3/8" is the third of eight shards; "*/8" takes the number from the environment, "" takes both from there. If
// the environment has none, "" means all runs. Throws BadInput.
ShardChoice choose_shard(const std::string& text, const Environment& environment);

// A shard does every count-th run, so the shards differ by at most one run.
std::uint64_t runs_of(const Shard& shard, std::uint64_t all);
std::uint64_t place_of(const Shard& shard, std::uint64_t run);  // index among all runs, from 0

}  // namespace tools
