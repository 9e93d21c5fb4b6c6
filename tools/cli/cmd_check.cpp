// `check`: explores everything that can happen to a small group within its bounds.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <memory>

#include "core/base/check.hpp"
#include "sim/explore/shrink_path.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/flags.hpp"
#include "tools/cli/heap.hpp"
#include "tools/cli/interrupt.hpp"
#include "tools/cli/output_place.hpp"
#include "tools/cli/terminal.hpp"
#include "tools/fuzz/check_report.hpp"
#include "tools/fuzz/check_shards.hpp"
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
  std::string file;  // "": a group of `nodes`
  std::size_t nodes = 3;
  sim::Bounds bounds;
  bool has_own_scope = false;                       // one of these was given
  sim::SearchLimits limits{.states = 100'000'000};  // they take 2 GB beside what it remembers; a few more, 4
  std::optional<core::Duration> time;               // real time
  std::string out;                                  // the file for a counterexample; "": check-INVARIANT.yaml
  std::string shard;                                // as in FuzzOptions
  unsigned threads = 0;                             // 0: one for each core
  bool json = false;
  std::vector<std::string> merge;  // results of shards
  std::string program;             // as it was called
};
using Clock = std::chrono::steady_clock;
using Ended = CheckReport::Ended;

constexpr std::uint64_t kSlice = 200'000;  // steps until the clock is read again; about 0.1 s

bool has_more_than_a_group(const sim::Scenario& scenario) {
  return !scenario.workload.empty() || scenario.dispatch || scenario.lights || !scenario.events.empty() ||
         !scenario.faults.empty() || !scenario.messages.empty() || !scenario.steps.empty() ||
         !scenario.own_settings.empty();
}

std::vector<Scope> scopes_of(const CheckOptions& options) {
  if (!options.has_own_scope) return default_scopes();
  if (options.file.empty()) return {{group_of_size(options.nodes), options.bounds}};
  const std::vector<sim::Scenario> scenarios{load_scenario(options.file)};
  refuse_tests(scenarios, "check");
  const Scope scope{group_of(scenarios.front()), options.bounds};
  if (has_more_than_a_group(scenarios.front()))
    std::cerr << "bellwether: of " << options.file << " only the group counts; the rest is what check explores\n";
  return {scope};
}

std::string progress_text(const sim::Search& search, const std::string& stage, double seconds) {
  const sim::SearchFigures& figures = search.figures();
  return stage + ": " + with_commas(figures.states) + " states, " +
         with_commas(static_cast<std::uint64_t>(static_cast<double>(figures.states) / seconds)) + "/s, deepest " +
         with_commas(figures.deepest) + ", frontier " + with_commas(figures.frontier) + ", " +
         with_commas(search.bytes() >> 20) + " MB of states";
}

Ended explore(sim::Search& search, const CheckReport& report, Clock::time_point end) {
  const std::string stage = stage_in_words(report);
  StatusLine line(std::chrono::seconds(10));
  bool more = true;
  while (more && !interrupted() && Clock::now() < end) {
    more = search.run(kSlice);
    if (line.due()) line.show(progress_text(search, stage, line.seconds()));
  }
  line.hide();
  std::cerr << progress_text(search, stage, line.seconds()) << '\n';
  if (!more) return end_of(search, report.limits);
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
sim::SearchLimits limits_of(const CheckOptions& options, const sim::Bounds& bounds) {
  const ShardChoice choice = choose_shard(options.shard, [](const char* name) { return std::getenv(name); });
  const Shard shard = choice.shard.value_or(Shard{});
  sim::SearchLimits limits = options.limits;
  limits.shard = shard.index - 1, limits.shards = shard.count;
  limits.split_at = std::max(bounds.most_together(), 2U) - 1;
  return limits;
}

// A report for each scope that was begun. The one that was searched last comes first.
std::vector<CheckReport> explore(std::span<const Scope> scopes, const CheckOptions& options) {
  const Clock::time_point end =
      options.time ? Clock::now() + std::chrono::nanoseconds(options.time->ns) : Clock::time_point::max();
  const unsigned threads = options.threads != 0 ? options.threads : std::thread::hardware_concurrency();
  WorkerThreads workers(std::clamp<unsigned>(threads, 1, sim::Search::kExpanders));
  std::vector<CheckReport> reports;
  std::size_t last = 0;
  for (const Stage& stage : stages_of(scopes)) {
    const auto& [group, bounds] = scopes[last = stage.scope];
    if (last == reports.size()) reports.push_back({&group, bounds, limits_of(options, bounds)});
    CheckReport& report = reports[last];
    report.searched = stage.together;
    sim::Search search(group.group, report.bounds_of_search(), group.seed, report.limits, workers);
    report.note(search, explore(search, report, end));
    if (search.counterexample()) report.result = shrunk(group, *search.counterexample());
    if (report.ended != Ended::exhausted && report.ended != Ended::depth) break;
  }
  std::swap(reports.front(), reports[last]);
  return reports;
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

ExitCode check_groups(const CheckOptions& options) {
  const std::vector<Scope> scopes = scopes_of(options);
  Inputs inputs{"the scenario", scopes.front().group.included};
  inputs.paths.push_back(options.file);
  prepare_outputs({{"-o", place_for(options, "result")}}, inputs, options.json);
  catch_interrupts();
  use_huge_pages();
  std::vector<CheckReport> reports = explore(scopes, options);
  CheckReport& last = reports.front();
  if (last.result) {
    last.out = place_for(options, last.result->after.signature);
    write_regress_file(*last.result, options.program, last.out);
  }
  if (options.json)
    std::cout << json_text(check_json(reports, search_id(scopes)), 2) << '\n';
  else
    print_text(std::cout, check_text(reports, options.program, Style::of_stdout()));
  return exit_code(last.ended);
}

ExitCode check_shards(const CheckOptions& options) {
  const Json merged = merge_check_shards(options.merge);
  if (options.json)
    std::cout << json_text(merged, 2) << '\n';
  else
    print_text(std::cout, merged_text(merged));
  return merged["verdict"] == "violated" ? ExitCode::failed : ExitCode::held;
}

bool is_given(const CLI::Option* option) {
  return option->count() > 0;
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
  add_flag_with(command, "--late", "N|any",
                "How many links may deliver later than others (0); `any`: messages arrive in any order",
                [&bounds](const std::string& flag, const std::string& text) {
                  bounds.late =
                      text == "any" ? sim::Bounds::kAny : static_cast<unsigned>(whole_number(flag, text, 0, most));
                });
  add_number(command, "--together", bounds.together, limits, "How many of all these there may be in one run (all)");
  add_number(command, "--epochs", bounds.epochs, {1}, "The highest epoch that is explored (3)");
  command.add_flag("--anytime", bounds.anytime, "Faults may come at any time, not only while the group is at rest");
}

}  // namespace

void add_check(CLI::App& command, Invocation& invocation) {
  constexpr std::uint64_t max_depth = 1'000'000'000;
  const auto options = std::make_shared<CheckOptions>();
  options->program = invocation.program;
  CLI::Option* file = command.add_option("FILE", options->file, "Take the group from this scenario");
  add_number(command, "--nodes", options->nodes, {1, sim::kMostExplored}, "The size of the group (3)")->excludes(file);
  add_bound_flags(command, options->bounds);
  const auto of_scope = command.get_options();
  add_number(command, "--depth", options->limits.depth, {1, max_depth}, "The most steps in one run");
  add_number(command, "--max-states", options->limits.states, {1}, "The most states that are stored (100,000,000)");
  add_duration(command, "--time", options->time, "Stop after this real time");
  command.add_option("--shard", options->shard, "Do only part I of N, from 1; */N: I from the environment")
      ->type_name("I/N");
  add_number(command, "-j", options->threads, {1, kMaxThreads},
             "Threads, of which 8 can be used; if left out, one for each core");
  command.add_option("-o,--out", options->out, "The file for a counterexample")->type_name("OUT");
  const auto of_search = command.get_options();
  command.add_option("--merge", options->merge, "Judge what all shards have printed with --json")->type_name("FILE");
  command.add_flag("--json", options->json, "Print the result as one JSON document");
  command.footer(
      "Without a file or bounds, three searches: the bounds above; and three and four nodes with --together 3, where\n"
      "a message may also arrive twice or late, a disk hang, and a node leave.\n"
      "Examples:\n"
      "  bellwether check --time 60s                     as much of these as a minute allows\n"
      "  bellwether check --losses 0 --submits 1         everything within these bounds, in some seconds\n"
      "  bellwether check --hangs 1 --losses 0           crashes that lose writes, with inputs taken meanwhile\n"
      "  bellwether check --leaves 1 --suspicions 0      a node leaves the group, and joins again\n"
      "  bellwether check --nodes 4 --together 4         any four of the six faults and events\n"
      "  bellwether check group.yaml --time 60s          a group with other settings\n"
      "  bellwether check --submits 3 --shard 3/8 --json > 3.json    the third of eight parts, on its own machine\n"
      "  bellwether check --merge ?.json                 have all eight explored their part?\n"
      "Shards overlap: each of eight does about a third of the work.\n"
      "A counterexample is shrunk and written as a scenario file with `steps` for `run` and `explain`;\n"
      "check-INVARIANT.yaml if -o is left out.\n"
      "Exit codes: 0 nothing found, exhausted or not; 1 a counterexample, 2 bad usage or input, 130 interrupted.");
  command.callback([options, of_scope, of_search, &invocation] {
    options->has_own_scope = std::ranges::any_of(of_scope, is_given);
    if (!options->merge.empty() && std::ranges::any_of(of_search, is_given))
      throw BadInput("--merge: searches nothing, so it takes no other flag than --json");
    invocation.exit_code = options->merge.empty() ? check_groups(*options) : check_shards(*options);
  });
}

}  // namespace tools
