#include "tools/search/check/check_groups.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iostream>

#include "core/base/check.hpp"
#include "sim/base/text/json.hpp"
#include "sim/search/states/shrink_path.hpp"
#include "tools/base/free_name.hpp"
#include "tools/base/heap/heap.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/shard.hpp"
#include "tools/base/status_line.hpp"
#include "tools/base/terminal.hpp"
#include "tools/search/check/check_report.hpp"
#include "tools/search/check/check_shards.hpp"
#include "tools/search/check/worker_threads.hpp"
#include "tools/search/fuzz/regress_file.hpp"

namespace tools {
namespace {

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
  Scope scope{group_of(scenarios.front()), options.bounds};
  for (core::MemberInfo& member : scope.group.group.members)
    if (std::exchange(member.standby, false))
      std::cerr << "bellwether: check has no placement, so " << member.name << " is explored without `standby`\n";
  if (has_more_than_a_group(scenarios.front()))
    std::cerr << "bellwether: of " << options.file << " only the group counts; the rest is what check explores\n";
  return {scope};
}

std::uint64_t peak_megabytes() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<std::uint64_t>(usage.ru_maxrss) >> 10;
}

std::string progress_text(const sim::Search& search, const std::string& stage, double seconds) {
  const sim::SearchFigures& figures = search.figures();
  return stage + ": " + with_commas(figures.states) + " states, " +
         with_commas(static_cast<std::uint64_t>(static_cast<double>(figures.states) / seconds)) + "/s, deepest " +
         with_commas(figures.deepest) + ", frontier " + with_commas(figures.frontier) + ", " +
         with_commas(peak_megabytes()) + " MB of memory";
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
  return options.out.empty() ? free_name("check-" + signature + ".yaml").string() : options.out;
}

ExitCode exit_code(Ended ended) {
  if (ended == Ended::interrupted) return ExitCode::interrupted;
  return ended == Ended::found ? ExitCode::failed : ExitCode::held;
}

}  // namespace

ExitCode check_groups(const CheckOptions& options) {
  const std::vector<Scope> scopes = scopes_of(options);
  Inputs inputs{"the scenario", files_of({scopes.front().group})};
  inputs.paths.front() = options.file;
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

}  // namespace tools
