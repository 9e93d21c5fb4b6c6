// Whether programs can run under virtual time here. Some containers refuse what it takes.
#pragma once

#include <catch2/catch.hpp>
#include <cstdlib>
#include <string>

#include "sim/process/virtual_process.hpp"

namespace tests {

// If not, says why: no test is left out without a word. CI must have all interpreters.
inline bool can_run(const std::string& interpreter) {
  std::string problem = tools::virtual_time_problem();
  if (problem.empty() && std::system(("command -v " + interpreter + " >/dev/null").c_str()) != 0) {
    problem = interpreter + " is missing";
    if (std::getenv("CI") != nullptr) FAIL(problem);
  }
  if (!problem.empty()) WARN("programs are not tested: " << problem);
  return problem.empty();
}

}  // namespace tests
