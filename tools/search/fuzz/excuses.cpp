#include "tools/search/fuzz/excuses.hpp"

#include <algorithm>
#include <utility>

#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/rules.hpp"

namespace tools {
namespace {

// The start was slower than in the probe, so a fault has come before the moment that it was drawn for.
bool struck_too_early(const sim::Scenario& scenario, const sim::Failure& failure, const sim::ProgramReport& report) {
  const sim::TestLoad& test = *scenario.test;
  const core::Duration trouble = first_trouble(scenario);
  if (trouble == core::Duration::forever()) return false;
  if (failure.signature == "setup-failed" && trouble >= test.set_up_by && core::Instant{} + trouble < report.started_at)
    return true;
  return test.ready_by > core::Duration{} && trouble >= test.ready_by && core::Instant{} + trouble < report.ready_at;
}

// Faults can lose all that a pattern waits for, excuse all requests, or leave too many with an open result.
bool says_nothing(const sim::Scenario& scenario, const sim::Failure& failure, const sim::Outcome& outcome) {
  const bool owes = std::ranges::count(outcome.judgement.violations, sim::kNoRecovery, &sim::Violation::invariant) > 0;
  return (failure.signature == sim::kPatternUnmatched && !owes) || failure.reason == sim::Reason::no_request ||
         (failure.signature == "not-decided" && !sim::reads_at_end(scenario.test->test)) ||
         struck_too_early(scenario, failure, outcome.programs);
}

// As `sleep 99` does, which is enough for all other runs.
bool ends_before_long_fault(const sim::Scenario& scenario, const sim::Failure& failure) {
  const auto is_long = [](const sim::Fault& fault) { return fault.lasts >= core::Duration::s(30); };
  if (failure.reason != sim::Reason::regular_end || std::ranges::none_of(scenario.faults, is_long)) return false;
  const std::optional<sim::Failure> calm = sim::try_out(sim::without_trouble(scenario), scenario.seed);
  return calm && calm->reason == sim::Reason::regular_end;
}

}  // namespace

void excuse_if_untested(const sim::Outcome& outcome, FuzzRun& run) {
  if (!run.failure || !run.scenario->test) return;
  if (ends_before_long_fault(*run.scenario, *run.failure)) {
    run.failure.reset();
    run.notes = {{sim::untested("long faults, since a server ends by itself before they do").text, 1}};
  } else if (says_nothing(*run.scenario, *run.failure, outcome)) {
    run.warnings.insert(kTooFewAnswers);
    run.notes = {{kTooFewAnswers, 1}};
    std::swap(run.failure, run.excused);
  }
}

bool is_excused_too_often(const FuzzRun& run, const CampaignStats& stats) {
  constexpr std::uint64_t kLeastRuns = 16;
  const std::uint64_t excused = stats.notes.contains(kTooFewAnswers) ? stats.notes.at(kTooFewAnswers) : 0;
  return run.excused && stats.runs >= kLeastRuns && excused * 4 > stats.runs * 3;
}

}  // namespace tools
