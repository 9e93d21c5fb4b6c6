// The clocks and random numbers that a node gets from the C and C++ libraries. This program defines those functions,
// so they also serve the libraries that a node links. Outside a node's code, they pass each call on.
#pragma once

#include "core/base/rng.hpp"
#include "core/base/time.hpp"

namespace tools {

struct NodeEnvironment {
  explicit NodeEnvironment(std::uint64_t own_seed) : seed{own_seed}, seeded{own_seed}, entropy{~own_seed} {}

  std::uint64_t seed;
  core::Rng seeded;   // for rand() and others that have a seed of the user's
  core::Rng entropy;  // for getrandom() and others that have none
  core::Instant now{};
  core::Duration date_ahead{};  // of `now`
  bool has_read_clock = false;  // in this call
};

// The environment is that of this thread while this object lives.
class InEnvironment {
 public:
  explicit InEnvironment(NodeEnvironment& environment);
  ~InEnvironment();
  InEnvironment(const InEnvironment&) = delete;
  InEnvironment& operator=(const InEnvironment&) = delete;

 private:
  NodeEnvironment* outer_;
};

}  // namespace tools
