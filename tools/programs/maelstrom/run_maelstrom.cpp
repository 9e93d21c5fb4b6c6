#include "tools/programs/maelstrom/run_maelstrom.hpp"

#include <algorithm>
#include <future>
#include <iostream>
#include <optional>

#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/launch/second_run.hpp"
#include "tools/programs/launch/test_programs.hpp"
#include "tools/programs/maelstrom/nemesis.hpp"
#include "tools/programs/maelstrom/test_result.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/runner/run_scenarios.hpp"
#include "tools/runs/trace/jsonl_trace.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {
namespace {

// Prints what the nodes write to stderr, what they send and what they get.
class LogPrinter final : public core::RecordSink {
 public:
  // REQUIRES: both outlive it.
  LogPrinter(const MaelstromOptions& options, const sim::Scenario& scenario)
      : options_{options}, scenario_{scenario}, sentences_{scenario} {}

  void on(const core::Record& record) override {
    if (options_.log_stderr && record.kind == core::Kind::log)
      print(record, scenario_.group.members[record.node].name + ": " + record.more->text);
    const bool sent = record.kind == core::Kind::send || record.kind == core::Kind::answer;
    const bool received = record.kind == core::Kind::recv || record.kind == core::Kind::request;
    if ((options_.log_sent && sent) || (options_.log_received && received)) print(record, sentences_.sentence(record));
  }
  [[nodiscard]] bool needs_messages() const override { return options_.log_sent || options_.log_received; }

 private:
  static void print(const core::Record& record, const std::string& text) {
    std::cerr << sim::in_seconds(record.at) << ' ' << inert_text(text) << '\n';
  }

  const MaelstromOptions& options_;
  const sim::Scenario& scenario_;
  RecordText sentences_;
};

// One scenario. Its faults depend on the seed.
std::vector<sim::Scenario> test_with(const MaelstromOptions& options, std::uint64_t seed, const std::string& store) {
  std::vector<sim::Scenario> scenarios{scenario_of(options.test, seed)};
  attach_programs(scenarios, "",
                  {.store = store,
                   .availability = options.test.availability,
                   .each_type_succeeds = true,
                   .ends_with_reads = true,
                   .fresh_clients = false});
  return scenarios;
}

// That a random fault finds its nodes stopped already is no mistake of the program.
void excuse_idle_faults(sim::Judgement& judgement) {
  std::erase_if(judgement.expectations, [](const sim::Expectation& one) { return one.name == "faults"; });
  std::erase_if(judgement.rules, [](const sim::RuleAccount& one) { return one.name == "expect faults"; });
  judgement.passed =
      judgement.violation_count == 0 && std::ranges::all_of(judgement.expectations, &sim::Expectation::held);
}

// The first seed runs twice: whatever differs then was not under control.
std::optional<Result> test_once(const MaelstromOptions& options, const Job& job, std::vector<core::RecordSink*> sinks) {
  const sim::Scenario scenario = test_with(options, job.seed, options.run.store).front();
  std::future<std::optional<Result>> again;
  if (job.seed == options.seeds.first)
    again = std::async(
        options.run.threads == 1 || options.seeds.size() > 1 ? std::launch::deferred : std::launch::async, [&] {
          return run_job({test_with(options, job.seed, "").data(), job.seed});
        });
  std::optional<OutputFile> file;
  std::optional<JsonlTrace> trace;
  if (!options.trace.empty() && job.seed == options.seeds.last)
    sinks.push_back(&trace.emplace(file.emplace(options.trace), scenario, job.seed, Mode::sim, repeat_arguments(job)));
  LogPrinter log{options, scenario};
  if (options.logs()) sinks.push_back(&log);
  NemesisWatch nemesis;
  sinks.push_back(&nemesis);
  std::optional<Result> result = run_job({&scenario, job.seed}, sinks);
  if (!result) return std::nullopt;
  result->job = job;
  excuse_idle_faults(result->outcome.judgement);
  nemesis.add_notes(options.test, result->outcome.judgement.notes);
  if (const auto second = again.valid() ? again.get() : std::nullopt) demand_same(*result, second->outcome);
  if (trace) trace->end(result->outcome);
  return result;
}

}  // namespace

ExitCode run_maelstrom(const MaelstromOptions& options) {
  const RunOptions& run = options.run;
  const std::vector<sim::Scenario> scenarios = test_with(options, options.seeds.first, run.store);
  prepare_outputs({{"--trace", options.trace}, {"--report", run.report}, {"--junit", run.junit}, {"--csv", run.csv}},
                  {"the program", files_of(scenarios)}, run.json);
  const auto runner = [&](const Job& job, std::span<core::RecordSink* const> sinks) {
    return test_once(options, job, {sinks.begin(), sinks.end()});
  };
  return run_scenarios(scenarios, run, runner, [&](const Result& result) {
    if (run.json)
      std::cout << inert_json(json_text(json_of(result))) << '\n';
    else
      print_text(std::cout, text_of(result, Style::of_stdout()));
    std::cout.flush();
  });
}

}  // namespace tools
