#include "tools/programs/grade/run_apart.hpp"

#include <sys/wait.h>

#include <cstring>
#include <sstream>

#include "sim/kernel/tracee/search_path.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/programs/grade/child_process.hpp"
#include "tools/programs/grade/graded_run.hpp"
#include "tools/programs/grade/memory_file.hpp"
#include "tools/programs/grade/remove_tree.hpp"
#include "tools/programs/grade/run_request.hpp"
#include "tools/runs/explain/rules.hpp"
#include "tools/runs/jobs/repeat_command.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

Score did_not_end(core::Duration limit) {
  return score_without_result(
      {0, std::string{kTimeLimit}, "A run ends within " + sim::show(limit) + " of real time.",
       "this one did not: a node computes or prints without end, or the nodes send each other ever more messages", ""});
}

// The report of crash_guard.cpp goes on with a file that ends with the run.
std::string cause_of_end(ChildEnd end) {
  constexpr std::string_view kReport = "\nbellwether: program-ended: ";
  std::string cause = "a node has ended the simulator's process with " +
                      (WIFSIGNALED(end.status) ? "the signal " + std::string{strsignal(WTERMSIG(end.status))}
                                               : "exit code " + std::to_string(WEXITSTATUS(end.status)));
  if (const std::size_t at = end.output.rfind(kReport); at != std::string::npos) {
    cause = end.output.substr(0, end.output.find(", with seed", at)).substr(at + kReport.size());
    end.output.erase(at);
  }
  return cause + (last_words(end).empty() ? "" : "; the last output was" + last_words(end));
}

Score has_ended(const ChildEnd& end) {
  const std::string rule = "program-ended";
  Score score = score_without_result({0, rule, rule_of(rule), cause_of_end(end), ""});
  score.results.rules.push_back({rule, 1, true});
  return score;
}

std::vector<std::string> warnings_in(const std::string& output) {
  constexpr std::string_view kBegin = "warning: ";
  constexpr std::size_t kMost = 10;
  std::vector<std::string> warnings;
  std::istringstream lines{output};
  for (std::string line; warnings.size() < kMost && std::getline(lines, line);)
    if (line.starts_with(kBegin)) warnings.push_back(line.substr(kBegin.size()));
  return warnings;
}

Score score_of_end(const ChildEnd& end, const std::string& written, core::Duration limit) try {
  return end.by_itself ? run_from_json(Json::parse(written)) : did_not_end(limit);
} catch (const Json::Error&) {
  return has_ended(end);
}

Score run_in_process(const RunRequest& request, const fs::path& temporary, core::Duration limit) {
  const program::Descriptor question = memory_file(request_as_bytes(request)), answer = memory_file("");
  fs::create_directory(temporary);
  const ChildEnd end = run_child({.words = {"/proc/self/exe", std::string{kGradedRunFlag}},
                                  .variables = {"TMPDIR=" + temporary.string(), "COLUMNS="},
                                  .files = {question.get(), answer.get()},
                                  .drops_stdout = true},
                                 limit);
  remove_tree(temporary);
  Score score = score_of_end(end, contents_of(answer.get()), limit);
  score.warnings = warnings_in(end.output);
  if (std::error_code none; fs::is_regular_file(fs::symlink_status(request.page, none))) score.page = request.page;
  return score;
}

RunRequest request_for(const Submission& submission, const RubricItem& item, const GradingOptions& options) {
  RunRequest request;
  request.file = item.scenario.file;
  request.texts[request.file] = item.texts.front();
  for (std::size_t i = 1; i < item.texts.size(); ++i) request.texts[item.scenario.included[i - 1]] = item.texts[i];
  request.command = submission.program.command;
  request.grader = options.program;
  request.programs_path = program::programs_path();
  request.memory_mb = options.memory_mb;
  return request;
}

fs::path new_folder_in(const fs::path& parent) {
  for (int number = 0;; ++number)
    if (fs::path folder = parent / std::to_string(number); fs::create_directory(folder)) return folder;
}

}  // namespace

std::optional<Score> run_apart(const Submission& submission, const RubricItem& item, std::uint64_t runs, Score score,
                               const Seclusion& seclusion, const GradingOptions& options) {
  RunRequest request = request_for(submission, item, options);
  const fs::path folder = new_folder_in(submission.scratch);
  // In /proc the simulator writes the memory of programs, and opens its files for them.
  seclusion.call({submission.place, submission.copy, submission.scratch}, {folder, "/proc"}, [&] {
    while (score.results.runs < runs && !score.is_final && !interrupted()) {
      request.seed = item.seeds.first + score.results.runs;
      request.page = options.pages.empty() || score.results.first_failed ? fs::path{} : folder / "page.html";
      Score next = run_in_process(request, folder / "tmp", options.time_limit);
      if (auto& failed = next.results.first_failed) {
        failed->seed = request.seed;
        failed->repeat = repeat_command(options.program, {&item.scenario, request.seed, Mode::sim, request.command});
      }
      score.add(std::move(next));
    }
  });
  return interrupted() ? std::nullopt : std::optional{std::move(score)};
}

}  // namespace tools
