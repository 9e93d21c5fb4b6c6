// What one program has achieved in one scenario.
#pragma once

#include <string>
#include <vector>

#include "core/json/json.hpp"
#include "tools/programs/grade/rubric.hpp"
#include "tools/runs/explain/seed_results.hpp"

namespace tools {

// In place of a violated rule, for runs that have no result.
constexpr std::string_view kNoStart = "no-start", kTimeLimit = "time-limit";

struct Score {
  SeedResults results;
  Points points;
  std::string page;                   // of the first run that failed; "": none
  bool started = false;               // in some run a node has answered, or the time was over
  bool is_final = false;              // further seeds would not start either, or take as long
  std::vector<std::string> warnings;  // of the first run that had any

  // That of the next run.
  void add(Score next);
};

// Of one run that has no result.
Score score_without_result(FailedRun failed);

// For the way from the process of a run to the grader.
core::Json run_as_json(const Score& score);
Score run_from_json(const core::Json& json);  // throws Json::Error

}  // namespace tools
