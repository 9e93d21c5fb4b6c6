// The flags of `maelstrom test`.
#include <memory>

#include "tools/cli/base/cmd_run.hpp"
#include "tools/cli/base/flags.hpp"
#include "tools/cli/later_commands.hpp"
#include "tools/cli/maelstrom_flags.hpp"
#include "tools/programs/maelstrom/run_maelstrom.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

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
  add_flag_with(command, "--seed", "N", "Determines all randomness (default: 1)",
                [&options](const std::string& flag, const std::string& text) {
                  options.seeds.first = options.seeds.last = whole_number(flag, text, 0, UINT64_MAX);
                });
  CLI::Option* range = add_flag_with(
      command, "--seeds", "A..B", "One run for each of these seeds",
      [&options](const std::string& flag, const std::string& text) { options.seeds = seed_range(flag, text); });
  add_number(command, "--test-count", options.test_count, {1, 10'000'000}, "The number of runs, with consecutive seeds")
      ->excludes(range);
  add_threads(command, options.run.threads);
}

void add_output(CLI::App& command, MaelstromOptions& options) {
  command.add_option("--trace", options.trace, "Write the records of the last run to this file, for `view` and `logs`");
  add_result_flags(command, options.run);
  add_store_flag(command, options.run);
  command.add_flag("--log-stderr", options.log_stderr, "Print what the nodes write to stderr, with the virtual time");
  command.add_flag("--log-net-send", options.log_sent, "Print each message that a node sends");
  command.add_flag("--log-net-recv", options.log_received, "Print each message that a node receives");
  command.add_flag("--json", options.run.json, "Print one JSON document for each seed");
}

}  // namespace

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
      "seq from 1. After a restart it begins again at 1, or continues where it stopped.\n"
      "causal-order is the same, but each node may have an order of its own.\n"
      "Examples:\n"
      "  bellwether maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10\n"
      "  bellwether maelstrom test -w broadcast --bin ./node --nemesis partition --seeds 1..20\n"
      "  bellwether maelstrom test --bin ./raft --nemesis partition,pause --report run.html --store store\n"
      "Exit codes: 0 the test passed, 1 it failed, 2 it could not run.");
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
