// Runs each program with each scenario of a rubric, and counts its points. Whatever a program does, the others get
// their turn.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/programs/grade/roster.hpp"
#include "tools/programs/grade/score.hpp"

namespace tools {

struct Grade {
  Submission submission;
  std::vector<Score> scores;  // of each item of the rubric; their pages are names in the folder for pages
  Points points;

  // "passed", "did not start", "too slow" if only the time limit cost points, or "wrong".
  [[nodiscard]] std::string status() const;
};

// `use` gets the grades in the order of the roster, in this thread, each as soon as it is known. False if Ctrl-C came
// first. Throws BadInput if pages cannot be written, or if no process can be started. REQUIRES: the roster is prepared.
bool grade_all(const Rubric& rubric, const Roster& roster, const GradingOptions& options,
               const std::function<void(const Grade&)>& use);

}  // namespace tools
