// Grades for other programs.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "tools/programs/grade/grading.hpp"

namespace tools {

// {"rubric", "points", "programs": [{"name", "file", "points", "status", "problem", "scenarios": [{"scenario", "file",
// "points", "of", "runs", "passed", "failure": {"seed", "invariant", "rule", "detail", "repeat"}}]}], "left_out"}.
// "file": the one that ran, "problem": why the program could not be run at all, "failure": the first run that failed;
// null if there is none. Not complete: adds "interrupted": true.
Json grades_json(const Rubric& rubric, const std::vector<Grade>& grades, const std::vector<std::string>& left_out,
                 bool complete);

// For a grade book: a row for each program.
std::string grades_csv(const Rubric& rubric, const std::vector<Grade>& grades);

// JUnit XML: a suite for each program, and a test case for each scenario.
std::string grades_junit(const Rubric& rubric, const std::vector<Grade>& grades);

}  // namespace tools
