#include "tools/runs/runner/run_scenarios.hpp"

#include <iostream>
#include <optional>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/base/flag_values.hpp"
#include "tools/base/heap/heap.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/memory_need.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/runs/figures/client_waits.hpp"
#include "tools/runs/figures/run_times.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/page/run_page.hpp"
#include "tools/runs/report/progress.hpp"
#include "tools/runs/report/story.hpp"
#include "tools/runs/report/summary.hpp"
#include "tools/runs/report/verdict_json.hpp"
#include "tools/runs/statistics/result_files.hpp"
#include "tools/runs/statistics/study_setup.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"

namespace tools {
namespace {

// Adds the results to a report; the progress line is hidden while the report writes.
template <class Report>
class Reporter : public ResultListener {
 public:
  Reporter(Report& report, ResultFiles& files, std::size_t total) : report_(report), files_(files), progress_(total) {}

  void on(const Result& result) override {
    progress_.hide();
    report_.add(result);
    files_.add(result);
    held_ = held_ && result.outcome.judgement.passed;
    if (!std::cout) throw BadInput("bellwether: stdout cannot be written; the runs that are left are not done");
  }
  void progress(std::size_t done, std::size_t failed) override { progress_.show(done, failed); }
  [[nodiscard]] bool held() const { return held_; }

 private:
  Report& report_;
  ResultFiles& files_;
  Progress progress_;
  bool held_ = true;
};

struct EachResult {
  const ResultPrinter& add;
  void end(bool /*complete*/) const {}
};

ExitCode exit_code(bool complete, bool held) {
  if (!complete) return ExitCode::interrupted;
  return held ? ExitCode::held : ExitCode::failed;
}

template <class Report>
ExitCode run_many(const Jobs& jobs, unsigned threads, const Runner& runner, ResultFiles& files, Report report) {
  bool complete = false, held = true;
  {
    Reporter<Report> reporter(report, files, jobs.size());
    complete = run_jobs(jobs, threads, runner, reporter);
    held = reporter.held();
  }
  report.end(complete);
  return exit_code(complete, held);
}

void need_one_run(const std::string& flag, const std::string& value, const Jobs& jobs) {
  if (value.empty() || jobs.size() == 1) return;
  throw BadInput(flag + " needs exactly one run, and these are " + std::to_string(jobs.size()) +
                 "; name one file and one --seed, and one variant of a matrix with --set");
}

// Prints the main events of a live run to stderr as they happen.
class LiveStory : public core::RecordSink {
 public:
  explicit LiveStory(const sim::Scenario& scenario) : lines_{scenario} {}

  [[nodiscard]] bool needs_messages() const override { return false; }
  void on(const core::Record& record) override {
    lines_.on(record);
    for (const auto& lines = lines_.end(); printed_ < lines.size(); ++printed_)
      print_text(std::cerr,
                 right_aligned(sim::in_seconds(lines[printed_].at), 10) + "  " + lines[printed_].text + "\n");
  }

 private:
  StoryLines lines_;
  std::size_t printed_ = 0;
};

// None for programs and live nodes, whose runs are slow or leave files.
RunPage::Repetition repetition_of(const Job& job, const Runner& runner) {
  if (job.mode != Mode::sim || sim::node_traits(*job.scenario).are_processes) return {};
  return [&job, &runner](core::RecordSink& sink) { runner(job, std::vector{&sink}); };
}

// One run, with everything that reads its records.
ExitCode run_one(const Job& job, const RunOptions& options, const Runner& runner, ResultFiles& files,
                 const ResultPrinter& print) {
  std::optional<OutputFile> trace_file;
  std::optional<ReportFile> report_file;
  std::optional<LiveStory> meanwhile;
  Story story(*job.scenario, options.details);
  std::optional<JsonlTrace> trace;
  std::optional<RunPage> page;
  std::vector<core::RecordSink*> sinks;
  if (!options.json && !print) sinks.push_back(&story);
  if (!options.json && job.mode == Mode::live) sinks.push_back(&meanwhile.emplace(*job.scenario));
  if (!options.trace.empty())
    sinks.push_back(
        &trace.emplace(trace_file.emplace(options.trace), *job.scenario, job.seed, job.mode, repeat_arguments(job)));
  if (!options.report.empty())
    page.emplace(report_file.emplace(options.report), job, repetition_of(job, runner)).listen(sinks);
  RunProgress progress{*job.scenario};
  if (job.mode == Mode::sim) sinks.push_back(&progress);
  const std::optional<Result> result = runner(job, sinks);
  progress.hide();
  if (!result) std::cerr << "bellwether: interrupted during the run; it has no result\n";
  if (trace && result) trace->end(result->outcome);
  if (page && result) page->end(*result, options.program);
  if (page && !page->shortening().empty()) print_text(std::cerr, "bellwether: " + page->shortening() + "\n");
  if (result) files.add(*result);
  if (print) {
    if (result) print(*result);
  } else if (options.json) {
    VerdictDocument document(std::cout);
    if (result) document.add(*result);
    document.end(result.has_value());
  } else if (result) {
    print_text(std::cout, story.text(*result, Style::of_stdout(), options.program));
  }
  return exit_code(result.has_value(), result && result->outcome.judgement.passed);
}

// Several files without a matrix are a suite of tests, and no study.
void print_setups(const Jobs& jobs, const RunOptions& options) {
  const std::vector<StudySetup> setups = setups_of(jobs);
  for (const StudySetup& setup : setups)
    if (setups.size() == 1 || setup.variants > 1 || options.details) print_text(std::cout, setup_text(setup));
  std::cout.flush();
}

ExitCode run_and_print(const Jobs& jobs, const RunOptions& options, const Runner& runner, ResultFiles& files,
                       const ResultPrinter& print) {
  if (jobs.size() == 1) return run_one(jobs.at(0), options, runner, files, print);
  if (print) return run_many(jobs, options.threads, runner, files, EachResult{print});
  if (options.json) return run_many(jobs, options.threads, runner, files, VerdictDocument(std::cout));
  print_setups(jobs, options);
  return run_many(jobs, options.threads, runner, files,
                  Summary(jobs, std::cout, Style::of_stdout(), options.program, options.details));
}

// To measure them takes a little time.
bool shows_times(const std::vector<sim::Scenario>& scenarios, const RunOptions& options) {
  const bool has_matrix = std::ranges::adjacent_find(scenarios, are_variants) != scenarios.end();
  return has_matrix || options.details || options.json || !options.csv.empty() || !options.report.empty();
}

// Its links alone take tens of megabytes.
bool is_large_group(const sim::Scenario& scenario) {
  return !node_traits(scenario).are_processes && scenario.group.size() >= 300;
}

}  // namespace

std::vector<sim::Scenario> load_to_run(const RunOptions& options) {
  std::string warnings;
  std::vector<sim::Scenario> scenarios = load_scenarios(options.files, options.overrides, &warnings);
  print_text(std::cerr, warnings);
  need_memory(scenarios);
  return scenarios;
}

ExitCode run_scenarios(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Runner& runner,
                       const ResultPrinter& print) {
  const Jobs jobs(scenarios, options);
  for (const sim::Scenario& scenario : scenarios)
    for (const std::string& assignment : scenario.overrides)
      if (options.seeds && assignment.starts_with("seed="))
        wrong_usage("--seeds would undo " + assignment + "; keep one");
  need_one_run("--keep", options.keep, jobs);
  need_one_run("--calls", options.calls, jobs);
  need_one_run("--trace", options.trace, jobs);
  prepare_outputs(
      {{"--trace", options.trace}, {"--report", options.report}, {"--junit", options.junit}, {"--csv", options.csv}},
      {"the scenario", files_of(scenarios)}, options.json);
  ResultFiles files(scenarios, options, jobs);
  catch_interrupts();
  keep_freed_memory();
  if (std::ranges::all_of(scenarios, is_large_group)) use_huge_pages();
  const Runner measured = with_waits(shows_times(scenarios, options) ? with_times(runner) : runner);
  const ExitCode code = run_and_print(jobs, options, measured, files, print);
  if (code == ExitCode::interrupted) return code;
  files.end();
  if (!options.report.empty() && options.report != "-" && !options.json)
    print_text(std::cout, "  report: " + options.report + "; open it in a browser\n");
  return code;
}

}  // namespace tools
