// How submissions are prepared and run.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/time.hpp"
#include "tools/programs/grade/handed_in.hpp"

namespace tools {

struct GradingOptions {
  std::string program;                                // this one, as it was called: for the commands that repeat runs
  core::Duration time_limit = core::Duration::s(60);  // real time, for each run
  std::string pages;                                  // a folder for the pages of runs that failed; "": none
  std::string keep;                                   // a folder for the copies of submissions; "": a temporary one
  std::uint64_t memory_mb = 2048;                     // of each process of a program
  unsigned threads = 0;                               // 0: one for each core
  Paths secrets;                                      // that no submission may read: the rubric and the results
  bool allow_unconfined = false;                      // builds and shared objects run also without Landlock
};

}  // namespace tools
