// Whether programs can run under virtual time here. Some containers refuse what it takes.
#pragma once

#include <catch2/catch.hpp>
#include <cstdlib>
#include <string>

#include "sim/programs/actor/virtual_process.hpp"
#include "tests/tools/skip.hpp"

namespace tests {

// If not, the case is listed as skipped.
inline bool can_run(const std::string& interpreter) {
  std::string problem = tools::virtual_time_problem();
  if (problem.empty() && std::system(("command -v " + interpreter + " >/dev/null").c_str()) != 0)
    problem = interpreter + " is missing";
  if (!problem.empty()) skip(problem);
  return problem.empty();
}

}  // namespace tests
