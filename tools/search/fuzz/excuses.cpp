#include "tools/search/fuzz/excuses.hpp"

#include <algorithm>
#include <utility>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/pattern_rules.hpp"
#include "sim/scenario/rules.hpp"
#include "sim/scenario/workloads.hpp"
#include "sim/search/random/swarm.hpp"

namespace tools {
namespace {

// The note of a run in which no leader may have had to step down. All other rules are judged.
constexpr const char* kNoFollower = "not tested: `observe.follower` matched no line";

sim::Scenario tolerating_unmatched(sim::Scenario scenario) {
  std::vector<std::string>& rules = scenario.expect.tolerated;
  if (std::ranges::count(rules, sim::kPatternUnmatched) == 0) rules.emplace_back(sim::kPatternUnmatched);
  return scenario;
}

bool only_follower_is_unmatched(const sim::Outcome& outcome) {
  std::vector<std::string> patterns;
  for (const sim::Violation& violation : outcome.judgement.violations)
    if (violation.invariant == sim::kPatternUnmatched) patterns.push_back(violation.condition);
  return patterns.size() == 1 && sim::rule_of_pattern(patterns.front()) == sim::kFollowerUnmatched;
}

// The limit on messages is that of a run in which the faults may have stopped all work.
sim::Scenario untroubled(const sim::Scenario& scenario) {
  sim::Scenario calm = sim::without_trouble(scenario);
  calm.expect.at_most.clear();
  return calm;
}

bool passes_without_trouble(const sim::Scenario& scenario, std::uint64_t seed) {
  const sim::Scenario calm = untroubled(scenario);
  sim::Outcome outcome;
  if (!sim::try_out(calm, seed, &outcome)) return true;
  return only_follower_is_unmatched(outcome) && !failure_of(tolerating_unmatched(calm), outcome);
}

bool never_served(const sim::Scenario& scenario, const sim::ProgramReport& report) {
  const auto has_succeeded = [](const sim::OperationStats::Count& count) { return count.ok > 0; };
  return report.ready_at == core::Instant::never() || (has_clients(scenario) && scenario.events.empty() &&
                                                       std::ranges::none_of(report.operations.counts, has_succeeded));
}

// The start was slower than in the probe, so a fault has come before the moment that it was drawn for.
bool struck_too_early(const FuzzRun& run, const sim::ProgramReport& report) {
  const sim::TestLoad& test = *run.scenario->test;
  const core::Duration trouble = first_trouble(*run.scenario);
  if (run.failure && run.failure->signature == "setup-failed" && trouble >= test.set_up_by &&
      core::Instant{} + trouble < report.started_at)
    return true;
  return test.ready_by > core::Duration{} && trouble >= test.ready_by && core::Instant{} + trouble < report.ready_at;
}

// If it is only for the faults that no operation succeeds, or that too many have an open result, the run says nothing
// about the programs. Nor does it if that is for the seed: a short test may have no write that could succeed.
bool says_nothing(const sim::Scenario& scenario, const sim::Outcome& outcome, const FuzzRun& run) {
  if (!run.failure || !scenario.test) return false;
  const bool too_early = struck_too_early(run, outcome.programs);
  const auto is = [&](unsigned trait) { return run.failure->rule().is(trait); };
  const bool undecided = run.failure->signature == "not-decided" && !sim::reads_at_end(scenario.test->test);
  const bool unreachable = is(sim::failure::kNeedsLinksAtEnd) &&
                           (run.failure->reason == sim::Reason::no_event || !outcome.judgement.connected_at_end);
  const bool all_excused = run.failure->reason == sim::Reason::no_request;  // of `available_within`
  if (!too_early && !undecided && !unreachable && !all_excused && !is(sim::failure::kMayBeUntested)) return false;
  const std::uint64_t seeds = is(sim::failure::kMayBeChance) ? 3 : 1;
  for (std::uint64_t other = 0; other < seeds; ++other)
    if (passes_without_trouble(scenario, scenario.seed + other)) return true;
  if (!is(sim::failure::kMayBeChance) || scenario.events.empty()) return false;
  sim::Scenario with_load = scenario;  // single requests may all be for followers that refuse them
  with_load.events.clear();
  return passes_without_trouble(with_load, scenario.seed);
}

// The pattern is right, since it matches without faults. So it is the servers that have elected nobody.
bool blame_missing_leader(const sim::Outcome& outcome, FuzzRun& run) {
  if (run.failure->signature != sim::kPatternUnmatched) return false;
  sim::Scenario tolerant = tolerating_unmatched(*run.scenario);
  const std::optional<sim::Failure> other = failure_of(tolerant, outcome);
  if (!other || other->signature != "expect leader_within" ||
      outcome.judgement.longest_leaderless <= tolerant.expect.leader_within)
    return false;
  run.failure = other;
  run.scenario = std::make_shared<const sim::Scenario>(std::move(tolerant));
  return true;
}

// As `sleep 99` does, which is enough for all other runs.
bool ends_before_long_fault(const FuzzRun& run) {
  const auto is_regular_end = [](const std::optional<sim::Failure>& failure) {
    return failure && failure->reason == sim::Reason::regular_end;
  };
  const auto is_long = [](const sim::Fault& fault) { return fault.lasts >= core::Duration::s(30); };
  return is_regular_end(run.failure) && std::ranges::any_of(run.scenario->faults, is_long) &&
         is_regular_end(sim::try_out(untroubled(*run.scenario), run.scenario->seed));
}

// The group serves without faults, and has had time enough after them.
bool blame_failed_start(const sim::Outcome& outcome, FuzzRun& run) {
  const sim::Scenario& scenario = *run.scenario;
  const bool lacks_type = run.failure->signature == "nothing-answered" && scenario.events.empty();
  if ((!never_served(scenario, outcome.programs) && !lacks_type) || struck_too_early(run, outcome.programs))
    return false;
  const core::Duration missing = missing_time_to_start(scenario);
  run.start_needs = missing;
  if (missing > core::Duration{}) return false;
  run.failure->detail += "\n  The run passes without its faults. They have ended at " +
                         sim::in_seconds(sim::time_of_calm(scenario)) +
                         ", so the first start does not recover from them.";
  return true;
}

}  // namespace

// The bound is that of `no-recovery`, besides the time of a usual start.
core::Duration missing_time_to_start(const sim::Scenario& scenario) {
  using core::Duration;
  const sim::TestLoad& test = *scenario.test;
  const Duration calm = sim::time_of_calm(scenario);
  // Only a leader may serve, and in lin-kv only a sixth of the requests succeed on a missing key.
  const bool is_rare = sim::has_model(test.test, sim::DataModel::registers);
  const auto requests = static_cast<std::int64_t>((is_rare ? 60 : 20) * scenario.group.size());
  const Duration needed = std::max({scenario.expect.settle, Duration::s(15), test.interval * requests}) +
                          std::min(calm, Duration::s(120)) + test.ready_by;
  return std::max(calm, test.start) + needed - end_of_writes(test);
}

// Many servers print that line only when a leader steps down, and the drawn faults need not cause that.
void excuse_missing_follower(const sim::Outcome& outcome, FuzzRun& run) {
  if (!run.failure || !only_follower_is_unmatched(outcome)) return;
  sim::Scenario tolerant = tolerating_unmatched(*run.scenario);
  run.notes[kNoFollower] = 1;
  if (const std::optional<sim::Failure> other = failure_of(tolerant, outcome)) {
    run.failure = other;
    tolerant.expect.tolerated = run.scenario->expect.tolerated;
    tolerant.expect.tolerated.emplace_back(sim::kFollowerUnmatched);
    run.scenario = std::make_shared<const sim::Scenario>(std::move(tolerant));
  } else {
    std::swap(run.failure, run.excused);
  }
}

void excuse_if_untested(const sim::Scenario& scenario, const sim::Outcome& outcome, FuzzRun& run) {
  excuse_missing_follower(outcome, run);
  if (ends_before_long_fault(run)) {
    run.failure.reset();
    run.notes = {{sim::untested("long faults, since a server ends by itself before they do").text, 1}};
  }
  if (!says_nothing(scenario, outcome, run) || blame_missing_leader(outcome, run) || blame_failed_start(outcome, run))
    return;
  run.warnings.insert(kTooFewAnswers);
  run.notes = {{kTooFewAnswers, 1}};
  std::swap(run.failure, run.excused);
}

bool is_excused_too_often(const FuzzRun& run, const CampaignStats& stats) {
  constexpr std::uint64_t kLeastRuns = 16;
  const auto runs_with = [&](const char* note) { return stats.notes.contains(note) ? stats.notes.at(note) : 0; };
  if (stats.runs < kLeastRuns) return false;
  if (run.notes.contains(kTooFewAnswers)) return runs_with(kTooFewAnswers) * 4 > stats.runs * 3;
  return runs_with(kNoFollower) + runs_with(kTooFewAnswers) >= stats.runs;
}

}  // namespace tools
