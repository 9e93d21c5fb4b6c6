// `maelstrom test`: tests a program of others by Maelstrom's protocol, in virtual time. It makes a scenario of
// Maelstrom's flags and gives that to `run`.
#include <future>
#include <iostream>
#include <memory>
#include <optional>

#include "sim/check/names.hpp"
#include "tools/cli/cmd_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/run_options.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/maelstrom/nemesis.hpp"
#include "tools/maelstrom/test_programs.hpp"
#include "tools/maelstrom/test_result.hpp"
#include "tools/trace/jsonl_trace.hpp"
#include "tools/trace/output_file.hpp"
#include "tools/trace/record_text.hpp"

namespace tools {
namespace {

struct MaelstromOptions {
  MaelstromFlags test;
  SeedRange seeds;
  std::uint64_t test_count = 1;
  RunOptions run;
  std::string trace;  // of the last run
  bool log_stderr = false, log_sent = false, log_received = false;

  [[nodiscard]] bool logs() const { return log_stderr || log_sent || log_received; }
};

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
    std::cerr << sim::in_seconds(record.at) << ' ' << text << '\n';
  }

  const MaelstromOptions& options_;
  const sim::Scenario& scenario_;
  RecordText sentences_;
};

// One scenario. Its faults depend on the seed.
std::vector<sim::Scenario> test_with(const MaelstromOptions& options, std::uint64_t seed, const std::string& store) {
  std::vector<sim::Scenario> scenarios{scenario_of(options.test, seed)};
  attach_programs(scenarios, "",
                  {.store = store, .availability = options.test.availability, .each_type_succeeds = true});
  return scenarios;
}

// That a random fault finds its nodes stopped already is no mistake of the program.
void excuse_idle_faults(sim::Judgement& judgement) {
  std::erase_if(judgement.expectations, [](const sim::Expectation& one) { return one.name == "faults"; });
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
    sinks.push_back(&trace.emplace(file.emplace(options.trace), scenario, job.seed, Mode::sim));
  LogPrinter log{options, scenario};
  if (options.logs()) sinks.push_back(&log);
  NemesisWatch nemesis;
  sinks.push_back(&nemesis);
  std::optional<Result> result = run_job({&scenario, job.seed}, sinks);
  if (!result) return std::nullopt;
  result->job = job;
  excuse_idle_faults(result->outcome.judgement);
  nemesis.add_notes(options.test, result->outcome.judgement.notes);
  if (trace) trace->end(result->outcome);
  if (const auto second = again.valid() ? again.get() : std::nullopt) compare(*result, second->outcome);
  return result;
}

ExitCode run_maelstrom(const MaelstromOptions& options) {
  const RunOptions& run = options.run;
  Inputs inputs{"the program", options.test.arguments};
  inputs.paths.push_back(options.test.program);
  prepare_outputs({{"--trace", options.trace}, {"--report", run.report}, {"--junit", run.junit}, {"--csv", run.csv}},
                  inputs, run.json);
  const auto runner = [&](const Job& job, std::span<core::RecordSink* const> sinks) {
    return test_once(options, job, {sinks.begin(), sinks.end()});
  };
  return run_scenarios(test_with(options, options.seeds.first, run.store), run, runner, [&](const Result& result) {
    if (run.json)
      std::cout << json_text(json_of(result)) << '\n';
    else
      print_text(std::cout, text_of(result, Style::of_stdout()));
    std::cout.flush();
  });
}

// As they were given, for the command that repeats a run.
std::string arguments_of(const std::vector<CLI::Option*>& flags, const MaelstromFlags& test) {
  std::vector<std::string> words;
  for (const CLI::Option* flag : flags)
    for (const std::string& value : flag->results())
      if (flag->nonpositional() && !flag->get_group().empty()) words.insert(words.end(), {flag->get_name(), value});
  if (!test.arguments.empty()) words.emplace_back("--");
  words.insert(words.end(), test.arguments.begin(), test.arguments.end());
  return command_line(words);
}

void add_seeds(CLI::App& command, MaelstromOptions& options) {
  add_flag_with(command, "--seed", "N", "Everything random follows from it; 1 if left out",
                [&options](const std::string& flag, const std::string& text) {
                  options.seeds.first = options.seeds.last = whole_number(flag, text, 0, UINT64_MAX);
                });
  CLI::Option* range = add_flag_with(
      command, "--seeds", "A..B", "One run for each of these seeds",
      [&options](const std::string& flag, const std::string& text) { options.seeds = seed_range(flag, text); });
  add_number(command, "--test-count", options.test_count, {1, 10'000'000}, "So many runs, each with the next seed")
      ->excludes(range);
  add_threads(command, options.run.threads);
}

void add_output(CLI::App& command, MaelstromOptions& options) {
  command.add_option("--trace", options.trace, "Write the records of the last run to this file, for `view` and `logs`");
  add_result_flags(command, options.run);
  add_store_flag(command, options.run);
  command.add_flag("--log-stderr", options.log_stderr, "Print what the nodes write to stderr, with the virtual time");
  command.add_flag("--log-net-send", options.log_sent, "Print each message that a node sends");
  command.add_flag("--log-net-recv", options.log_received, "Print each message that a node gets");
  command.add_flag("--json", options.run.json, "Print one JSON document for each seed");
}

}  // namespace

void load_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, const Invocation&,
                   const std::string& store) {
  attach_programs(scenarios, program, {.store = store});
}

void add_maelstrom(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<MaelstromOptions>();
  CLI::App& test = *command.add_subcommand("test", "Test a program");
  command.require_subcommand(1);
  add_maelstrom_flags(test, options->test);
  const std::vector<CLI::Option*> flags = test.get_options();
  add_seeds(test, *options);
  add_output(test, *options);
  test.footer(
      "Runs the program once for each node, unmodified, in virtual time. It speaks Maelstrom's protocol: JSON lines\n"
      "on stdin and stdout (https://github.com/jepsen-io/maelstrom).\n"
      "All workloads are Maelstrom's but total-order: a client sends {\"type\": \"submit\", \"event\": \"c3:5\",\n"
      "\"depends_on\": [\"c1:2\"]}, and a node answers submit_ok once the event is durable. Each node sends the\n"
      "service `judge` what it delivers, in its order: {\"type\": \"deliver\", \"event\": \"c3:5\", \"seq\": 7}, with\n"
      "seq from 1. After a restart it begins again at 1, or goes on where it was.\n"
      "Examples:\n"
      "  bellwether maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10\n"
      "  bellwether maelstrom test -w broadcast --bin ./node --nemesis partition --seeds 1..20\n"
      "  bellwether maelstrom test --bin ./raft --nemesis partition,pause --report run.html --store store\n"
      "Exit codes: 0 everything looks good, 1 something is wrong, 2 it could not run.");
  test.callback([options, flags, &invocation] {
    options->seeds.last += options->test_count - 1;
    options->run.seeds = options->seeds;
    options->run.program = invocation.program;
    options->run.front = arguments_of(flags, options->test);
    if (options->logs()) options->run.threads = 1;  // the lines of one run after those of another
    invocation.exit_code = run_maelstrom(*options);
  });
}

}  // namespace tools
