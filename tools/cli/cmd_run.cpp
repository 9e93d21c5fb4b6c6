// `run`: replays scenarios in virtual time and prints what happened.
#include "tools/cli/cmd_run.hpp"

#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <optional>

#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/explain/seed_results.hpp"
#include "tools/report/progress.hpp"
#include "tools/report/story.hpp"
#include "tools/report/summary.hpp"
#include "tools/report/verdict_json.hpp"
#include "tools/scenario/scenario_files.hpp"
#include "tools/trace/jsonl_trace.hpp"
#include "tools/trace/output_file.hpp"
#include "tools/web/run_page.hpp"

namespace tools {
namespace {

// All results in a file: a test case for each scenario.
class JunitFile {
 public:
  JunitFile(const std::string& path, std::string program) : file_{path}, program_{std::move(program)} {}

  void add(const Result& result) {  // scenario by scenario
    if (scenarios_.empty() || scenarios_.back() != result.job.scenario) {
      scenarios_.push_back(result.job.scenario);
      results_.emplace_back();
    }
    results_.back().add(result, program_);
  }
  void end() {
    JunitSuite suite{"bellwether", {}};
    for (std::size_t i = 0; i < scenarios_.size(); ++i)
      suite.cases.push_back(junit_case(scenarios_[i]->file, *scenarios_[i], results_[i]));
    file_.write(junit_xml({suite}));
    file_.commit();
  }

 private:
  OutputFile file_;
  std::string program_;
  std::vector<const sim::Scenario*> scenarios_;
  std::vector<SeedResults> results_;  // of each scenario
};

// The output files; they are opened before the first run begins.
struct Files {
  std::unique_ptr<OutputFile> trace;  // these two are of one run
  std::unique_ptr<ReportFile> report;
  std::unique_ptr<JunitFile> junit;
};

// Adds the results to a report; the progress line is hidden while the report writes.
template <class Report>
class Reporter : public ResultListener {
 public:
  Reporter(Report& report, JunitFile* junit, std::size_t total) : report_(report), junit_(junit), progress_(total) {}

  void on(const Result& result) override {
    progress_.hide();
    report_.add(result);
    if (junit_ != nullptr) junit_->add(result);
    held_ = held_ && result.outcome.judgement.passed;
    if (!std::cout) throw BadInput("bellwether: stdout cannot be written; the runs that are left are not done");
  }
  void progress(std::size_t done, std::size_t failed) override { progress_.show(done, failed); }
  [[nodiscard]] bool held() const { return held_; }

 private:
  Report& report_;
  JunitFile* junit_;  // null: not wanted
  Progress progress_;
  bool held_ = true;
};

ExitCode exit_code(bool complete, bool held) {
  if (!complete) return ExitCode::interrupted;
  return held ? ExitCode::held : ExitCode::failed;
}

template <class Report>
ExitCode run_many(const Jobs& jobs, unsigned threads, const Runner& runner, JunitFile* junit, Report report) {
  bool complete = false, held = true;
  {
    Reporter<Report> reporter(report, junit, jobs.size());
    complete = run_jobs(jobs, threads, runner, reporter);
    held = reporter.held();
  }
  report.end(complete);
  if (complete && junit != nullptr) junit->end();
  return exit_code(complete, held);
}

// nullptr if `path` is "".
template <class File>
std::unique_ptr<File> open_file(const std::string& flag, const std::string& path, const RunOptions& options,
                                const Jobs& jobs) {
  if (path.empty()) return nullptr;
  if (jobs.size() != 1)
    throw BadInput(flag + " needs exactly one run, and these are " + std::to_string(jobs.size()) +
                   "; name one file and one --seed");
  refuse_input(flag, path, options.files, "the scenario");
  return std::make_unique<File>(path);
}

std::unique_ptr<JunitFile> open_junit(const RunOptions& options) {
  if (options.junit.empty()) return nullptr;
  refuse_input("--junit", options.junit, options.files, "the scenario");
  return std::make_unique<JunitFile>(options.junit, options.program);
}

void check_different(const RunOptions& options) {
  std::map<std::filesystem::path, std::string> flags;  // by the file that they name
  for (const auto& [flag, path] :
       {std::pair{"--trace", &options.trace}, {"--report", &options.report}, {"--junit", &options.junit}}) {
    std::error_code ignored;
    if (path->empty()) continue;
    const auto [first, added] =
        flags.try_emplace(std::filesystem::weakly_canonical(std::filesystem::absolute(*path, ignored), ignored), flag);
    if (!added) throw BadInput(first->second + " and " + flag + ": " + *path + " cannot be both");
  }
}

Files open_files(const RunOptions& options, const Jobs& jobs) {
  check_different(options);
  return {open_file<OutputFile>("--trace", options.trace, options, jobs),
          open_file<ReportFile>("--report", options.report, options, jobs), open_junit(options)};
}

void check_keep(const RunOptions& options, const Jobs& jobs) {
  if (options.keep.empty() || jobs.size() == 1) return;
  throw BadInput("--keep needs exactly one run, and these are " + std::to_string(jobs.size()) +
                 "; name one file and one --seed");
}

// One run, with everything that reads its records.
ExitCode run_one(const Job& job, const RunOptions& options, const Runner& runner, Files& files) {
  Story story(*job.scenario);
  std::optional<JsonlTrace> trace;
  std::optional<RunPage> page;
  std::vector<core::RecordSink*> sinks;
  if (!options.json) sinks.push_back(&story);
  if (files.trace) sinks.push_back(&trace.emplace(*files.trace, *job.scenario, job.seed, job.mode));
  if (files.report) page.emplace(*files.report, job).listen(sinks);
  const std::optional<Result> result = runner(job, sinks);
  if (!result) std::cerr << "bellwether: interrupted during the run; it has no result\n";
  if (trace && result) trace->end(result->outcome);
  if (page && result) page->end(result->outcome, options.program);
  if (files.junit && result) files.junit->add(*result), files.junit->end();
  if (options.json) {
    VerdictDocument document(std::cout);
    if (result) document.add(*result);
    document.end(result.has_value());
  } else if (result) {
    std::cout << story.text(*result, Style::of_stdout(), options.program);
    if (page) std::cout << "  report: " << options.report << "; open it in a browser\n";
  }
  return exit_code(result.has_value(), result && result->outcome.judgement.passed);
}

}  // namespace

void add_scenario_flags(CLI::App& command, RunOptions& options) {
  command.add_option("FILE", options.files, "Scenario files (YAML); - is stdin")->required();
  CLI::Option* seed = add_number(command, "--seed", options.seed, {}, "Seed instead of the file's");
  add_flag_with(
      command, "--seeds", "A..B", "Every seed from A to B, both included",
      [&options](const std::string& flag, const std::string& text) { options.seeds = seed_range(flag, text); })
      ->excludes(seed);
  command.add_option("--trace", options.trace, "Write every record as JSON Lines; needs exactly one run")
      ->type_name("OUT");
  command.add_option("--report", options.report, "Write an HTML page that shows the run; needs exactly one run")
      ->type_name("OUT.html");
  command.add_option("--junit", options.junit, "Write the results as JUnit XML, for CI")->type_name("FILE");
  command.add_flag("--json", options.json, "Print the verdicts as one JSON document");
}

std::vector<sim::Scenario> load_to_run(const std::vector<std::string>& files) {
  std::vector<std::string> warnings;
  std::vector<sim::Scenario> scenarios = load_scenarios(files, &warnings);
  for (const std::string& text : warnings) std::cerr << text;
  return scenarios;
}

ExitCode run_scenarios(const std::vector<sim::Scenario>& scenarios, const RunOptions& options, const Runner& runner) {
  const Jobs jobs(scenarios, options);
  check_keep(options, jobs);
  Files files = open_files(options, jobs);
  catch_interrupts();
  if (jobs.size() == 1) return run_one(jobs.at(0), options, runner, files);
  JunitFile* const junit = files.junit.get();
  if (options.json) return run_many(jobs, options.threads, runner, junit, VerdictDocument(std::cout));
  return run_many(jobs, options.threads, runner, junit, Summary(jobs, std::cout, Style::of_stdout(), options.program));
}

void add_run(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<RunOptions>();
  options->program = invocation.program;
  add_scenario_flags(command, *options);
  add_threads(command, options->threads);
  add_program_flag(command, options->tested);
  command.footer(
      "Examples:\n"
      "  bellwether run scenarios/leader-crash.yaml                     one run, told as a story\n"
      "  bellwether run scenarios/*.yaml --seeds 1..200 -j 2            many runs, one line for each file\n"
      "  bellwether run scenarios/leader-crash.yaml --trace run.jsonl   every record of the run\n"
      "  bellwether run scenarios/leader-crash.yaml --report run.html   an interactive page\n"
      "  bellwether run scenarios/leader-crash.yaml --json | jq .       for programs\n"
      "  bellwether run test.yaml --program 'python3 mine.py'           tests your program\n"
      "Exit codes: 0 all held, 1 an invariant or expectation failed, 2 bad usage or input, 130 interrupted.");
  command.callback([options, &invocation] {
    std::vector<sim::Scenario> scenarios = load_to_run(options->files);
    load_programs(scenarios, options->tested, invocation);
    invocation.exit_code = run_scenarios(scenarios, *options, run_job);
  });
}

}  // namespace tools
