// `maelstrom test`: tests a program of others by Maelstrom's protocol, in virtual time.
#include <iostream>
#include <memory>
#include <optional>

#include "sim/check/names.hpp"
#include "tools/cli/campaign.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/run_options.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/fuzz/in_order.hpp"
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
  unsigned threads = 0;
  std::string trace;
  bool json = false;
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

// The first seed runs twice, as the first two runs: whatever differs then was not under control.
constexpr std::size_t kRepetition = 1;

std::optional<TestResult> test_once(const MaelstromOptions& options, std::size_t run) {
  const std::uint64_t seed = options.seeds.first + (run < kRepetition ? run : run - 1);
  std::vector<sim::Scenario> scenarios{scenario_of(options.test, seed)};
  attach_programs(scenarios);
  const Job job{&scenarios.front(), seed};
  std::unique_ptr<OutputFile> file;
  std::optional<JsonlTrace> trace;
  std::vector<core::RecordSink*> sinks;
  if (!options.trace.empty() && seed == options.seeds.last && run != kRepetition) {
    file = std::make_unique<OutputFile>(options.trace);
    sinks.push_back(&trace.emplace(*file, *job.scenario, seed, Mode::sim));
  }
  LogPrinter log{options, *job.scenario};
  if (options.logs() && run != kRepetition) sinks.push_back(&log);
  std::optional<Result> result = run_job(job, sinks);
  if (!result) return std::nullopt;
  if (trace) trace->end(result->outcome);
  return TestResult{.seed = seed, .outcome = std::move(result->outcome), .availability = options.test.availability};
}

ExitCode run_maelstrom(const MaelstromOptions& options) {
  Inputs inputs{"the program", options.test.arguments};
  inputs.paths.push_back(options.test.program);
  prepare_outputs({{"--trace", options.trace}}, inputs, options.json);
  catch_interrupts();
  bool valid = true;
  const auto show = [&](const TestResult& result) {
    valid = valid && result.valid();
    if (options.json)
      std::cout << json_of(result).dump() << '\n';
    else
      print_text(std::cout, text_of(result, Style::of_stdout()));
    std::cout.flush();
  };
  std::optional<TestResult> first;  // until its repetition has ended
  std::size_t shown = 0;
  Work<TestResult> work;
  work.job = [&](std::size_t run) { return test_once(options, run); };
  work.use = [&](TestResult result) {
    if (shown++ == 0) {
      first = std::move(result);
    } else if (first) {
      compare(*first, result.outcome, scenario_of(options.test, first->seed).group);
      show(*first);
      first.reset();
    } else {
      show(result);
    }
    return true;
  };
  const unsigned threads = options.logs() ? 1 : options.threads;  // the lines of one run after those of another
  if (!in_order(options.seeds.size() + 1, threads, work)) return ExitCode::interrupted;
  return valid ? ExitCode::held : ExitCode::failed;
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
  add_threads(command, options.threads);
}

void add_output(CLI::App& command, MaelstromOptions& options) {
  command.add_option("--trace", options.trace, "Write the records of the last run to this file, for `view` and `logs`");
  command.add_flag("--log-stderr", options.log_stderr, "Print what the nodes write to stderr, with the virtual time");
  command.add_flag("--log-net-send", options.log_sent, "Print each message that a node sends");
  command.add_flag("--log-net-recv", options.log_received, "Print each message that a node gets");
  command.add_flag("--json", options.json, "Print one JSON document for each seed");
}

}  // namespace

void load_programs(std::vector<sim::Scenario>& scenarios, const std::string& program, const Invocation&) {
  attach_programs(scenarios, program);
}

void add_maelstrom(CLI::App& command, Invocation& invocation) {
  const auto options = std::make_shared<MaelstromOptions>();
  CLI::App& test = *command.add_subcommand("test", "Test a program");
  command.require_subcommand(1);
  add_maelstrom_flags(test, options->test);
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
      "Exit codes: 0 everything looks good, 1 something is wrong, 2 it could not run.");
  test.callback([options, &invocation] {
    options->seeds.last += options->test_count - 1;
    invocation.exit_code = run_maelstrom(*options);
  });
}

}  // namespace tools
