#include "tools/programs/grade/trial.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "tools/programs/grade/run_apart.hpp"

namespace tools {
namespace {

// Each has one candidate as its program.
using Tried = std::vector<Submission>;

void choose_the_only(Tried& tried, Submission& submission, const std::string& otherwise) {
  if (tried.size() == 1) {
    submission = std::move(tried.front());
    return;
  }
  std::vector<std::string> files;
  for (const Submission& one : tried) files.push_back(one.program.file);
  submission.program = {};
  submission.problem = "any of " + list_text(files) + " may be the program" + otherwise;
}

std::string failures_of(const Tried& tried) {
  std::string text;
  for (const Submission& one : tried)
    if (const auto& failed = one.trial.results.first_failed) text += "\n" + one.program.file + ": " + failed->detail;
  return text;
}

// A `main` in a subdirectory may be the skeleton that the course has handed out.
bool gives_a_chance_to(const Submission& answered, const Rank& other) {
  const Rank& own = answered.program.rank;
  return !own.is_not_main && answered.trial.results.passed == 0 && other.depth < own.depth &&
         other.is_packed == own.is_packed && !other.is_imported && !other.has_odd_extension;
}

}  // namespace

bool has_answered(const Submission& submission) {
  return submission.trial.started && !submission.trial.is_final;
}

void try_candidates(Submission& submission, const Rubric& rubric, const Seclusion& seclusion,
                    const GradingOptions& options) {
  const std::vector<Candidate> candidates = submission.candidates;
  Tried most_likely, answered;
  for (const Candidate& candidate : candidates) {
    const bool is_less_likely = !answered.empty() && candidate.rank != answered.front().program.rank;
    if (is_less_likely && !gives_a_chance_to(answered.front(), candidate.rank)) continue;
    Submission one = submission;
    one.program = candidate;
    one.trial = run_apart(one, rubric.items.front(), 1, {}, seclusion, options).value_or(Score{});
    if (is_less_likely && one.trial.results.passed == 0) continue;
    if (is_less_likely) answered.clear();
    if (candidate.rank == candidates.front().rank) most_likely.push_back(one);
    if (has_answered(one)) answered.push_back(std::move(one));
  }
  if (!answered.empty())
    choose_the_only(answered, submission,
                    "; name it main, or say in the rubric what to start, as in `program: python3 node.py`");
  else if (!most_likely.empty())
    choose_the_only(most_likely, submission, ", and none of them answers" + failures_of(most_likely));
}

}  // namespace tools
