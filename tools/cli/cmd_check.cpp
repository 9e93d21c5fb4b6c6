// `check`: explores everything that can happen to a small group within its bounds.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <memory>

#include "core/base/check.hpp"
#include "sim/explore/shrink_path.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/heap.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/fuzz/check_report.hpp"
#include "tools/fuzz/regress_file.hpp"
#include "tools/fuzz/shard.hpp"
#include "tools/fuzz/worker_threads.hpp"
#include "tools/report/status_line.hpp"
#include "tools/scenario/scenario_files.hpp"
#include "tools/trace/json.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

struct CheckOptions {
  std::string file;  // "": a group of three nodes
  sim::Bounds bounds;
  sim::SearchLimits limits{.states = 100'000'000};  // they take 2 GB beside what it remembers; a few more, 4
  std::optional<core::Duration> time;               // real time
  std::string out;                                  // the file for a counterexample; "": check-INVARIANT.yaml
  std::string shard;                                // as in FuzzOptions
  unsigned threads = 0;                             // 0: one for each core
  bool json = false;
  std::string program;  // as it was called
};
using Clock = std::chrono::steady_clock;
using Ended = CheckReport::Ended;

constexpr std::uint64_t kSlice = 200'000;  // steps until the clock is read again; about 0.1 s

// A scenario with the members and settings of this one, and nothing else.
sim::Scenario group_of(const sim::Scenario& scenario) {
  const core::Config& group = scenario.group;
  if (group.size() > sim::Model::kMost)
    throw BadInput(scenario.file + ": has " + std::to_string(group.size()) +
                   " nodes; check explores groups of at most " + std::to_string(sim::Model::kMost));
  if (group.storage == core::Storage::memory)
    throw BadInput(scenario.file + ": check explores only groups with durable storage");
  if (!scenario.membership.empty())
    throw BadInput(scenario.file +
                   ": check takes no `membership`; leave it out, and let nodes leave and join again by --leaves");
  if (!scenario.workload.empty() || scenario.dispatch || scenario.lights || !scenario.events.empty() ||
      !scenario.faults.empty() || !scenario.messages.empty() || !scenario.steps.empty() ||
      !scenario.own_settings.empty())
    std::cerr << "bellwether: of " << scenario.file << " only the group counts; the rest is what check explores\n";
  sim::Scenario only;
  only.included = scenario.included;
  only.seed = scenario.seed;
  only.group = group;
  only.group.apps = {};
  only.expect.settle = group.timing.election_timeout * 3;
  return only;
}

sim::Scenario group_of(const CheckOptions& options) {
  if (!options.file.empty()) {
    const std::vector<sim::Scenario> scenarios{load_scenario(options.file)};
    refuse_tests(scenarios, "check");
    return group_of(scenarios.front());
  }
  const auto three = sim::decode("version: 1\nnodes: 3\n", "");
  return group_of(std::get<sim::Scenario>(three));
}

std::string progress_text(const sim::Search& search, unsigned external, double seconds) {
  const sim::SearchFigures& figures = search.figures();
  return "up to " + std::to_string(external) + (external == 1 ? " external event: " : " external events: ") +
         with_commas(figures.states) + " states, " +
         with_commas(static_cast<std::uint64_t>(static_cast<double>(figures.states) / seconds)) + "/s, deepest " +
         with_commas(figures.deepest) + ", frontier " + with_commas(figures.frontier) + ", " +
         with_commas(search.bytes() >> 20) + " MB of states";
}

Ended explore(sim::Search& search, unsigned external, const sim::SearchLimits& limits, Clock::time_point end) {
  StatusLine line(std::chrono::seconds(10));
  bool more = true;
  while (more && !interrupted() && Clock::now() < end) {
    more = search.run(kSlice);
    if (line.due()) line.show(progress_text(search, external, line.seconds()));
  }
  line.hide();
  std::cerr << progress_text(search, external, line.seconds()) << '\n';
  if (!more) return end_of(search, limits);
  return interrupted() ? Ended::interrupted : Ended::time;
}

// The path as a scenario for `run`, without the steps that it does not need to fail.
ShrinkResult shrunk(sim::Scenario scenario, const sim::Counterexample& found) {
  const sim::Counterexample small = sim::shrink_path(scenario.group, scenario.seed, found);
  scenario.steps = sim::as_planned(scenario.group, scenario.seed, small.path);
  scenario.duration = sim::time_of(scenario.steps.size());
  const auto result = shrink_failure({.scenario = &scenario, .seed = scenario.seed});
  core::check(result.has_value(), "a path that breaks a rule fails when it is run");
  return *result;
}

// The later the shards part, the less often their runs meet again; but all of them explore what comes before.
sim::SearchLimits limits_of(const CheckOptions& options) {
  const ShardChoice choice = choose_shard(options.shard, [](const char* name) { return std::getenv(name); });
  const Shard shard = choice.shard.value_or(Shard{});
  sim::SearchLimits limits = options.limits;
  limits.shard = shard.index - 1, limits.shards = shard.count;
  limits.split_at = std::max(options.bounds.total(), 2U) - 1;
  return limits;
}

// Explores all runs with one fault or event, then all with two, and so on: most defects need few of them, and each one
// more makes about ten times as many states. The last one adds fewer, so the search before it would be mostly in vain.
CheckReport explore(const sim::Scenario& group, const CheckOptions& options) {
  const Clock::time_point end =
      options.time ? Clock::now() + std::chrono::nanoseconds(options.time->ns) : Clock::time_point::max();
  const sim::Bounds& bounds = options.bounds;
  CheckReport report{.group = &group, .bounds = bounds, .limits = limits_of(options)};
  const unsigned threads = options.threads != 0 ? options.threads : std::thread::hardware_concurrency();
  WorkerThreads workers(std::clamp<unsigned>(threads, 1, sim::Search::kExpanders));
  sim::Bounds now = bounds;
  for (now.together = std::min(1U, bounds.total());; ++now.together) {
    if (now.together > 3 && now.together + 1 == bounds.total()) continue;
    sim::Search search(group.group, now, group.seed, report.limits, workers);
    report.note(search, explore(search, now.together, options.limits, end), now.together);
    if (search.counterexample()) report.result = shrunk(group, *search.counterexample());
    if ((report.ended != Ended::exhausted && report.ended != Ended::depth) || now.together == bounds.total())
      return report;
  }
}

// Only a file that the user has named is replaced.
std::string place_for(const CheckOptions& options, const std::string& signature) {
  if (!options.out.empty()) return options.out;
  std::error_code ignored;
  std::string out = "check-" + signature + ".yaml";
  for (int number = 2; fs::exists(out, ignored); ++number)
    out = "check-" + signature + "-" + std::to_string(number) + ".yaml";
  return out;
}

ExitCode exit_code(Ended ended) {
  if (ended == Ended::interrupted) return ExitCode::interrupted;
  return ended == Ended::found ? ExitCode::failed : ExitCode::held;
}

ExitCode check_group_of(const CheckOptions& options) {
  const sim::Scenario group = group_of(options);
  Inputs inputs{"the scenario", group.included};
  inputs.paths.push_back(options.file);
  prepare_outputs({{"-o", place_for(options, "result")}}, inputs, options.json);
  catch_interrupts();
  use_huge_pages();
  CheckReport report = explore(group, options);
  if (report.result) {
    report.out = place_for(options, report.result->after.signature);
    write_regress_file(*report.result, options.program, report.out);
  }
  if (options.json)
    std::cout << json_text(check_json(report), 2) << '\n';
  else
    print_text(std::cout, check_text(report, options.program, Style::of_stdout()));
  return exit_code(report.ended);
}

void add_bound_flags(CLI::App& command, sim::Bounds& bounds) {
  constexpr std::uint64_t most = 1'000;
  constexpr Limits limits{0, most};
  add_number(command, "--crashes", bounds.crashes, limits, "How many crashes there may be (1)");
  add_number(command, "--losses", bounds.losses, limits, "How many messages may be lost (1)");
  add_number(command, "--duplicates", bounds.duplicates, limits, "How many messages may arrive twice (0)");
  add_number(command, "--suspicions", bounds.suspicions, limits, "How often a live node may be suspected (2)");
  add_number(command, "--hangs", bounds.hangs, limits,
             "How many disks may stop syncing; a crash then loses what they have written (0)");
  add_number(command, "--leaves", bounds.leaves, limits,
             "How often a node may leave the group, and then join again (0)");
  add_number(command, "--submits", bounds.submits, limits, "How many events are submitted (2)");
  add_number(command, "--epochs", bounds.epochs, {1}, "The highest epoch that is explored (3)");
  add_flag_with(command, "--late", "N|any",
                "How many links may deliver later than others (0); `any`: messages arrive in any order",
                [&bounds](const std::string& flag, const std::string& text) {
                  bounds.late =
                      text == "any" ? sim::Bounds::kAny : static_cast<unsigned>(whole_number(flag, text, 0, most));
                });
  command.add_flag("--anytime", bounds.anytime, "Faults may come at any time, not only while the group is at rest");
}

}  // namespace

void add_check(CLI::App& command, Invocation& invocation) {
  constexpr std::uint64_t max_depth = 1'000'000'000;
  const auto options = std::make_shared<CheckOptions>();
  options->program = invocation.program;
  command.add_option("FILE", options->file, "Take the group from this scenario; three nodes if left out");
  add_number(command, "--depth", options->limits.depth, {1, max_depth}, "The most steps in one run");
  add_number(command, "--max-states", options->limits.states, {1}, "The most states that are stored (100,000,000)");
  add_bound_flags(command, options->bounds);
  add_duration(command, "--time", options->time, "Stop after this real time");
  command.add_option("--shard", options->shard, "Do only part I of N, from 1; */N: I from the environment")
      ->type_name("I/N");
  add_number(command, "-j", options->threads, {1, kMaxThreads},
             "Threads, of which 8 can be used; if left out, one for each core");
  command.add_option("-o,--out", options->out, "The file for a counterexample")->type_name("OUT");
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Examples:\n"
      "  bellwether check --time 60s                     three nodes; as much as a minute allows\n"
      "  bellwether check --losses 0 --submits 1         everything within these bounds, in some seconds\n"
      "  bellwether check                                all of 1 crash, 1 loss, 2 wrong suspicions, 2 events\n"
      "  bellwether check --hangs 1 --losses 0           crashes that lose writes, with inputs taken meanwhile\n"
      "  bellwether check --leaves 1 --suspicions 0      a node leaves the group, and joins again\n"
      "  bellwether check group.yaml --time 60s          another group\n"
      "  bellwether check --submits 3 --shard 3/8        the third of eight parts, each on its machine\n"
      "Shards overlap: each of eight does about a third of the work. The search is exhausted when all of them are.\n"
      "A counterexample is shrunk and written as a scenario file with `steps` for `run` and `explain`;\n"
      "check-INVARIANT.yaml if -o is left out.\n"
      "Exit codes: 0 nothing found, exhausted or not; 1 a counterexample, 2 bad usage or input, 130 interrupted.");
  command.callback([options, &invocation] { invocation.exit_code = check_group_of(*options); });
}

}  // namespace tools
