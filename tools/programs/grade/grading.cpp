#include "tools/programs/grade/grading.hpp"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "sim/process/virtual_process.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/run_folder.hpp"
#include "tools/programs/grade/prepare.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/page/run_page.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/report/progress.hpp"

namespace tools {
namespace {

constexpr std::string_view kOwnName = "bellwether: ";

// Why a run has no result, though nobody has interrupted it.
struct NoResult {
  std::string violated, rule, detail;
};

NoResult did_not_end(core::Duration limit) {
  return {"time-limit", "A run ends within " + sim::show(limit) + " of real time.",
          "this one did not: a node computes or prints without end, or the nodes send each other ever more messages"};
}

NoResult did_not_start(std::string why) {
  if (why.starts_with(kOwnName)) why.erase(0, kOwnName.size());
  return {"no-start", "The program starts.", std::move(why)};
}

struct AnswerSink : core::RecordSink {
  bool answered = false;
  void on(const core::Record& record) override {
    answered = answered || (record.kind == core::Kind::answer && !record.more->fact.empty());
  }
  [[nodiscard]] bool needs_messages() const override { return false; }
};

// Runs a job; if there is no result, `missing` says why, unless Ctrl-C came.
std::optional<Result> run_in_time(const Job& job, std::span<core::RecordSink* const> sinks, core::Duration limit,
                                  NoResult& missing) {
  missing = did_not_end(limit);
  try {
    const TimeLimit clock{limit};
    return run_job(job, sinks);
  } catch (const BadInput& error) {
    missing = did_not_start(error.what());
    return std::nullopt;
  }
}

// One scenario with one program.
class Grader {
 public:
  // REQUIRES: all outlive it.
  Grader(const RubricItem& item, const Submission& submission, const GradingOptions& options)
      : item_{item}, submission_{submission}, options_{options}, scenarios_{item.scenario} {}

  // `page`: a name for the page of the first run that fails. No value: Ctrl-C came.
  std::optional<Score> score(const std::string& page) {
    bool more = attach();
    for (std::uint64_t seed = item_.seeds.first; more; ++seed) {
      more = run({&scenarios_.front(), seed, Mode::sim, submission_.command}, page) && seed != item_.seeds.last;
      if (interrupted()) return std::nullopt;
    }
    score_.results.runs = item_.seeds.size();
    score_.points = item_.points_for(score_.results.passed);
    return std::move(score_);
  }

 private:
  bool attach() try {
    attach_programs(scenarios_, submission_.command);
    return true;
  } catch (const BadInput& error) {
    on_missing({&scenarios_.front(), item_.seeds.first, Mode::sim, submission_.command}, did_not_start(error.what()));
    return false;
  }

  // False: it had no result. Then the other seeds would have none either, and take as long.
  bool run(const Job& job, const std::string& page) {
    std::unique_ptr<ReportFile> file;
    std::optional<RunPage> shown;
    AnswerSink answers;
    std::vector<core::RecordSink*> sinks{&answers};
    if (!options_.pages.empty() && !score_.results.first_failed) {
      file = std::make_unique<ReportFile>(std::filesystem::path(options_.pages) / page);
      shown.emplace(*file, job).listen(sinks);
    }
    NoResult missing;
    const std::optional<Result> result = run_in_time(job, sinks, options_.time_limit, missing);
    const bool serves = result && !has_clients(item_.scenario) && first_finding(*result).name != "server-ended";
    score_.started |=
        answers.answered || serves || (result ? result->outcome.judgement.passed : missing.violated != "no-start");
    if (!result) return on_missing(job, missing), false;
    score_.results.add(*result, options_.program);
    if (result->outcome.judgement.passed || !shown) return true;
    shown->end(*result, options_.program);
    score_.page = page;
    return true;
  }

  void on_missing(const Job& job, const NoResult& missing) {
    if (!score_.results.first_failed)
      score_.results.first_failed = {job.seed, missing.violated, missing.rule, missing.detail,
                                     repeat_command(options_.program, job)};
  }

  const RubricItem& item_;
  const Submission& submission_;
  const GradingOptions& options_;
  std::vector<sim::Scenario> scenarios_;  // one, with this program
  Score score_;
};

// All of them without a result.
Score not_run(const RubricItem& item) {
  Score score;
  score.results.runs = item.seeds.size();
  return score;
}

// In a temporary copy it cannot be run again, and its path means nothing to the author.
void hide_copy(const Rubric& rubric, const Submission& submission, const GradingOptions& options, FailedRun& failed) {
  failed.repeat = command_line({options.program, "grade", rubric.file, submission.place, "--keep", "copies"});
  const std::string copy = submission.copy;
  for (std::size_t at = 0; (at = failed.detail.find(copy, at)) != std::string::npos; at += submission.name.size())
    failed.detail.replace(at, copy.size(), submission.name);
}

// False: Ctrl-C came.
bool prepare_all(const Rubric& rubric, std::vector<Submission>& submissions, const std::filesystem::path& copies,
                 unsigned threads) {
  StatusLine line{std::chrono::seconds(30)};
  std::size_t done = 0;
  Work<bool> work;
  work.job = [&](std::size_t index) {
    prepare(submissions[index], rubric, copies / submissions[index].name);
    return interrupted() ? std::nullopt : std::optional{true};
  };
  work.use = [&](bool) { return ++done, true; };
  work.meanwhile = [&] {
    if (line.due())
      line.show(std::to_string(done) + " of " + std::to_string(submissions.size()) + " submissions prepared");
  };
  return in_order(submissions.size(), threads, work);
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
      found = failed->violated == "time-limit" ? "too slow" : "wrong";
  return found;
}

bool grade_all(const Rubric& rubric, std::vector<Submission> submissions, const GradingOptions& options,
               const std::function<void(const Grade&)>& use) {
  const RunFolder copies{"submissions", options.keep};
  if (!prepare_all(rubric, submissions, std::filesystem::absolute(copies.path()), options.threads)) return false;
  limit_memory_of_programs(options.memory_mb << 20);
  const std::size_t items = rubric.items.size();
  std::atomic<std::size_t> done = 0, failed = 0;
  Progress progress{submissions.size() * runs_of(rubric)};
  std::size_t used = 0;
  Grade grade;
  Work<Score> work;
  work.job = [&](std::size_t index) {
    const RubricItem& item = rubric.items[index % items];
    const Submission& submission = submissions[index / items];
    const std::string page = submission.name + "-" + std::to_string(index % items + 1) + ".html";
    std::optional<Score> score =
        submission.command.empty() ? not_run(item) : Grader{item, submission, options}.score(page);
    if (score && score->results.first_failed && !submission.copy.empty() && options.keep.empty())
      hide_copy(rubric, submission, options, *score->results.first_failed);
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
