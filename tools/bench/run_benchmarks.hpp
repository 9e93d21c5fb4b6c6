// `bench`: runs the benchmark suites.
#pragma once

#include <string>

#include "tools/base/exit_code.hpp"

namespace tools {

struct BenchOptions {
  std::string filter;       // a regular expression that the name of a benchmark contains; "": all
  double min_time_s = 0.5;  // of CPU, for each that is repeated
  std::string before;       // a file with earlier results; "": none
  bool json = false;
};

// For the static initialiser of a suite whose benchmarks depend on what is installed: measure() calls `add`, since no
// file may be touched before main(). Returns true.
bool add_when_measuring(void (*add)()) noexcept;

ExitCode measure(const BenchOptions& options);

}  // namespace tools
