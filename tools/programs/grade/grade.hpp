// `grade`: runs the programs of many authors by a rubric, and counts their points.
#pragma once

#include <string>

#include "tools/base/exit_code.hpp"
#include "tools/programs/grade/grading.hpp"

namespace tools {

struct GradeOptions {
  std::string rubric, folder;
  std::string junit, report, csv;  // files; "": not wanted
  bool json = false;
  GradingOptions grading;
};

ExitCode grade(GradeOptions options);

}  // namespace tools
