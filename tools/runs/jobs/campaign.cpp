#include "tools/runs/jobs/campaign.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>

#include "core/base/check.hpp"
#include "sim/judge/verdict/tested_rules.hpp"
#include "tools/base/in_order.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {
namespace {

struct Latest : core::RecordSink {
  core::Instant at;
  void on(const core::Record& record) override { at = record.at; }
  void on_time(core::Instant now) override { at = now; }
  [[nodiscard]] bool needs_messages() const override { return false; }
};

// A failed core::check() ends the run. It is a defect of the nodes, so it is reported like a violated invariant.
sim::Outcome broken_off(const core::CheckFailed& failed, core::Instant at, std::span<core::RecordSink* const> sinks) {
  const core::Details details{.text = "check", .detail = failed.what(), .nodes = {}, .closed = {}};
  core::Record record{.at = at, .kind = core::Kind::violation};
  record.more = &details;
  for (core::RecordSink* sink : sinks) sink->on(record);
  sim::Outcome outcome;
  outcome.judgement.violations.push_back({details.text, at, details.detail});
  outcome.judgement.violation_count = 1;
  outcome.end = at;
  return outcome;
}

}  // namespace

Jobs::Jobs(const std::vector<sim::Scenario>& scenarios, const RunOptions& options)
    : scenarios_(scenarios), options_(options) {
  for (const sim::Scenario& scenario : scenarios) begins_.push_back(begins_.back() + count_of(scenario));
}

bool Jobs::adds_own_seed(const sim::Scenario& scenario) const {
  return !scenario.saved_failure.empty() && options_.mode == Mode::sim && !options_.seeds->contains(scenario.seed);
}

std::size_t Jobs::count_of(const sim::Scenario& scenario) const {
  return options_.seeds ? options_.seeds->size() + (adds_own_seed(scenario) ? 1 : 0) : 1;
}

std::uint64_t Jobs::nth_seed(const sim::Scenario& scenario, std::size_t nth) const {
  if (!options_.seeds) return options_.seed.value_or(scenario.seed);
  const SeedRange& range = *options_.seeds;
  if (adds_own_seed(scenario) && scenario.seed < range.first) return nth == 0 ? scenario.seed : range.first + nth - 1;
  return nth < range.size() ? range.first + nth : scenario.seed;
}

Job Jobs::at(std::size_t index) const {
  const auto begin = std::prev(std::ranges::upper_bound(begins_, index));
  const sim::Scenario& scenario = scenarios_.at(static_cast<std::size_t>(begin - begins_.begin()));
  return {&scenario, nth_seed(scenario, index - *begin), options_.mode, options_.tested, options_.front};
}

std::optional<Result> run_job(const Job& job, std::span<core::RecordSink* const> sinks) {
  InterruptSink interrupt;
  Latest latest;
  std::vector<core::RecordSink*> all{&latest};
  all.insert(all.end(), sinks.begin(), sinks.end());
  all.push_back(&interrupt);
  const auto start = std::chrono::steady_clock::now();
  sim::Outcome outcome;
  try {
    outcome = sim::replay(*job.scenario, job.seed, all);
    demand_any_test(*job.scenario, outcome.judgement);
  } catch (const core::CheckFailed& failed) {
    outcome = broken_off(failed, latest.at, sinks);
  } catch (const CutShort&) {
    return std::nullopt;
  }
  const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - start;
  return Result{job, std::move(outcome), wall.count()};
}

bool run_jobs(const Jobs& jobs, unsigned threads, const Runner& runner, ResultListener& listener) {
  std::atomic<std::size_t> done = 0, failed = 0;
  Work<Result> work;
  work.job = [&](std::size_t index) {
    std::optional<Result> result = runner(jobs.at(index), {});
    if (result) ++done;
    if (result && !result->outcome.judgement.passed) ++failed;
    return result;
  };
  work.use = [&](const Result& result) {
    listener.on(result);
    return true;
  };
  work.meanwhile = [&] { listener.progress(done, failed); };
  return in_order(jobs.size(), threads, work);
}

}  // namespace tools
