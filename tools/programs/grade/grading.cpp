#include "tools/programs/grade/grading.hpp"

#include <fstream>
#include <algorithm>
#include <atomic>
#include <filesystem>
#include <optional>
#include <utility>

#include "core/base/text_input.hpp"
#include "sim/base/text/words.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/output_file.hpp"
#include "tools/programs/grade/run_apart.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/report/progress.hpp"

namespace tools {
namespace {

// In a temporary copy it cannot be run again, and its path means nothing to the author.
void hide_copy(const Rubric& rubric, const Submission& submission, const GradingOptions& options, FailedRun& failed) {
  if (submission.copy.empty() && submission.packed_in.empty()) return;
  const std::string given = submission.packed_in.empty() ? submission.place : submission.packed_in;
  failed.repeat = command_line({options.program, "grade", rubric.file, given, "--keep", "copies"});
  const std::string copy = submission.copy.empty() ? submission.place : submission.copy;
  failed.detail = sim::replaced(failed.detail, copy, submission.name);
}

// The run could write it only in its own folder.
void move_page(Score& score, const std::string& name, const std::filesystem::path& folder) {
  OutputFile file{folder / name};
  file.write(core::read_all(std::ifstream{score.page}));
  file.commit();
  std::filesystem::remove(std::exchange(score.page, name));
}

// For the rubric's item with this index. No value: Ctrl-C came.
std::optional<Score> score_of(const Submission& submission, const Rubric& rubric, std::size_t index,
                              const Seclusion& seclusion, const GradingOptions& options) {
  const RubricItem& item = rubric.items[index];
  std::optional<Score> score = index == 0 ? submission.trial : Score{};
  if (submission.problem.empty()) score = run_apart(submission, item, item.seeds.size(), *score, seclusion, options);
  if (!score) return std::nullopt;
  score->results.runs = item.seeds.size();
  score->points = item.points_for(score->results.passed);
  if (!score->page.empty())
    move_page(*score, submission.name + "-" + std::to_string(index + 1) + ".html", options.pages);
  if (score->results.first_failed && options.keep.empty())
    hide_copy(rubric, submission, options, *score->results.first_failed);
  return score;
}

std::size_t runs_of(const Rubric& rubric) {
  std::size_t runs = 0;
  for (const RubricItem& item : rubric.items) runs += item.seeds.size();
  return runs;
}

}  // namespace

std::string Grade::status() const {
  if (std::ranges::none_of(scores, &Score::started)) return "did not start";
  std::string found = "passed";
  for (const Score& score : scores)
    if (const auto& failed = score.results.first_failed; failed && found != "wrong")
      found = failed->violated == kTimeLimit ? "too slow" : "wrong";
  return found;
}

bool grade_all(const Rubric& rubric, const Roster& roster, const GradingOptions& options,
               const std::function<void(const Grade&)>& use) {
  const std::vector<Submission>& submissions = roster.programs();
  const std::size_t items = rubric.items.size();
  std::atomic<std::size_t> done = 0, failed = 0;
  Progress progress{submissions.size() * runs_of(rubric)};
  std::size_t used = 0;
  Grade grade;
  Work<Score> work;
  work.job = [&](std::size_t index) {
    std::optional<Score> score =
        score_of(submissions[index / items], rubric, index % items, roster.seclusion(), options);
    if (score) done += score->results.runs, failed += score->results.runs - score->results.passed;
    return score;
  };
  work.use = [&](Score score) {
    grade.points += score.points;
    grade.scores.push_back(std::move(score));
    if (grade.scores.size() < items) return true;
    grade.submission = submissions[used++];
    progress.hide();
    use(std::exchange(grade, {}));
    return true;
  };
  work.meanwhile = [&] { progress.show(done, failed); };
  return in_order(submissions.size() * items, options.threads, work);
}

}  // namespace tools
