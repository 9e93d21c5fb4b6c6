// Runs each program with each scenario of a rubric, and counts its points. Whatever a program does, the others get
// their turn.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/runs/explain/seed_results.hpp"
#include "tools/programs/grade/rubric.hpp"
#include "tools/programs/grade/submissions.hpp"

namespace tools {

struct GradingOptions {
  std::string program;                                // this one, as it was called: for the commands that repeat runs
  core::Duration time_limit = core::Duration::s(60);  // real time, for each run
  std::string pages;                                  // a folder for the pages of runs that failed; "": none
  std::string keep;                                   // a folder for the copies of submissions; "": a temporary one
  std::uint64_t memory_mb = 2048;                     // of each process of a program
  unsigned threads = 0;                               // 0: one for each core
};

struct Score {  // of one scenario
  SeedResults results;
  Points points;
  std::string page;  // of the first run that failed: its name in the folder; "": none
  bool started = false;  // in some run a node has answered, or the time was over
};

struct Grade {
  Submission submission;
  std::vector<Score> scores;  // of each item of the rubric
  Points points;

  // "passed", "did not start", "too slow" if only the time limit cost points, or "wrong".
  [[nodiscard]] std::string status() const;
};

// Prepares the submissions, and runs them. `use` gets the grades in the order of the submissions, in this thread, each
// as soon as it is known. False if Ctrl-C came first. Throws BadInput if pages cannot be written, or if no program can
// run here.
bool grade_all(const Rubric& rubric, std::vector<Submission> submissions, const GradingOptions& options,
               const std::function<void(const Grade&)>& use);

}  // namespace tools
