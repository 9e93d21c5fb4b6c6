#include "tools/programs/grade/graded_run.hpp"

#include <sys/prctl.h>

#include <csignal>
#include <iostream>

#include "sim/kernel/tracee/search_path.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/base/heap/free_lists.hpp"
#include "tools/programs/grade/memory_file.hpp"
#include "tools/programs/grade/run_request.hpp"
#include "tools/programs/grade/score.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/runs/page/run_page.hpp"
#include "tools/runs/report/findings.hpp"

namespace tools {
namespace {

struct TextsOfRequest : sim::FileReader {
  explicit TextsOfRequest(const RunRequest& given) : request{given} {}
  [[nodiscard]] sim::Parsed<std::string> read(const std::string& path) const override { return request.texts.at(path); }
  const RunRequest& request;
};

struct AnswerSink : core::RecordSink {
  bool answered = false;
  void on(const core::Record& record) override {
    answered = answered || (record.kind == core::Kind::answer && !record.more->fact.empty());
  }
  [[nodiscard]] bool needs_messages() const override { return false; }
};

// One scenario, with the program. A sanitizer may start the process anew here, which then reads the request again.
std::vector<sim::Scenario> attached_scenario(const RunRequest& request) {
  const TextsOfRequest texts{request};
  auto scenarios = std::get<std::vector<sim::Scenario>>(
      sim::decode_all(request.texts.at(request.file), request.file, {.files = &texts}));
  attach_programs(scenarios, request.command);
  close(kRequestFile);
  return scenarios;
}

// The verdict holds without its page.
void end_page(RunPage& page, const Result& result, const std::string& grader) try {
  page.end(result, grader);
} catch (const BadInput& error) {
  std::cerr << "warning: " << error.what() << '\n';
}

Score score_of_request(const RunRequest& request) try {
  const std::vector<sim::Scenario> scenarios = attached_scenario(request);
  const Job job{&scenarios.front(), request.seed, Mode::sim, request.command};
  AnswerSink answers;
  std::vector<core::RecordSink*> sinks{&answers};
  std::optional<ReportFile> file;
  std::optional<RunPage> page;
  if (!request.page.empty()) page.emplace(file.emplace(request.page), job).listen(sinks);
  const Result result = run_job(job, sinks).value();
  const bool passed = result.outcome.judgement.passed;
  const bool serves = !has_clients(*job.scenario) && first_finding(result).name != "server-ended";
  Score score;
  score.started = passed || answers.answered || serves;
  score.results.add(result, request.grader);
  if (page && !passed) end_page(*page, result, request.grader);
  return score;
} catch (const BadInput& error) {
  constexpr std::string_view kOwnName = "bellwether: ";
  std::string why = error.what();
  if (why.starts_with(kOwnName)) why.erase(0, kOwnName.size());
  return score_without_result({request.seed, std::string{kNoStart}, "The program starts.", why, ""});
}

}  // namespace

// It ends without the destructors of a shared object, which have no say in the verdict.
void serve_graded_run() {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  FreeLists free_lists;
  const RunRequest request = request_from_bytes(contents_of(kRequestFile));
  if (request.file.empty()) {
    std::cerr << "bellwether: " << kGradedRunFlag << " is for the processes that `grade` starts\n";
    _exit(static_cast<int>(ExitCode::bad_input));
  }
  program::adopt_programs_path(request.programs_path);
  limit_memory_of_programs(request.memory_mb << 20);
  _exit(put_contents(kScoreFile, run_as_json(score_of_request(request)).dump_lossy()) ? 0 : 1);
}

}  // namespace tools
