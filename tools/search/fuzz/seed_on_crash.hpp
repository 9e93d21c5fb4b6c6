// A bug in the protocol or the simulator may end the whole search. The seed of the run is then all that is left of it.
#pragma once

#include <cstdint>

namespace tools {

// While it exists, a fatal signal or an exception in this thread prints the seed on stderr, and then takes its course.
// REQUIRES: one at a time in a thread; not beside a CrashGuard, which has the same signals.
class SeedOnCrash {
 public:
  explicit SeedOnCrash(std::uint64_t seed);
  ~SeedOnCrash();
  SeedOnCrash(const SeedOnCrash&) = delete;
  SeedOnCrash& operator=(const SeedOnCrash&) = delete;
};

}  // namespace tools
