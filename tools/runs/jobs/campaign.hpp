// Many runs of given scenarios, and their results in order. Each thread runs one scenario with one seed at a time; the
// threads share only the scenarios, which are constant.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/run/world/replay.hpp"
#include "tools/runs/jobs/run_options.hpp"

namespace tools {

struct Job {
  const sim::Scenario* scenario = nullptr;
  std::uint64_t seed = 1;
  Mode mode = Mode::sim;
  std::string tested{}, front{};  // see RunOptions
};

struct ClientWaits;
struct RunTimes;

struct Result {
  Job job;
  sim::Outcome outcome;
  double wall_s = 0;
  std::shared_ptr<const RunTimes> times{};  // null: not measured (tools/runs/figures/run_times.hpp)
  std::optional<bool> repeatable{};         // no value: the job ran only once
  std::shared_ptr<const ClientWaits> waits{};  // null: not measured (tools/runs/figures/client_waits.hpp)
};

// The jobs of a command: each scenario with its own seed, with the given one, or with each of a range. A saved
// failure may fail only with its own seed, so that one is added to a range that lacks it.
class Jobs {
 public:
  // REQUIRES: `scenarios` and `options` outlive it.
  Jobs(const std::vector<sim::Scenario>& scenarios, const RunOptions& options);

  [[nodiscard]] std::size_t size() const { return begins_.back(); }
  [[nodiscard]] std::size_t count_of(const sim::Scenario& scenario) const;
  [[nodiscard]] Job at(std::size_t index) const;  // scenario by scenario, seeds ascending

 private:
  [[nodiscard]] bool adds_own_seed(const sim::Scenario& scenario) const;
  [[nodiscard]] std::uint64_t nth_seed(const sim::Scenario& scenario, std::size_t nth) const;

  const std::vector<sim::Scenario>& scenarios_;
  const RunOptions& options_;
  std::vector<std::size_t> begins_{0};  // the index of each scenario's first job, and then the size
};

// Runs one job in virtual time, in this thread; nullopt if Ctrl-C interrupted it.
std::optional<Result> run_job(const Job& job, std::span<core::RecordSink* const> sinks = {});

// Gets the results of a campaign, in the thread that called run_jobs().
struct ResultListener {
  virtual ~ResultListener() = default;
  virtual void on(const Result& result) = 0;                        // in the order of the jobs
  virtual void progress(std::size_t done, std::size_t failed) = 0;  // now and then
};

// Runs a job; nullopt if Ctrl-C interrupted it.
using Runner = std::function<std::optional<Result>(const Job& job, std::span<core::RecordSink* const> sinks)>;

// False if Ctrl-C came first: then the audience has heard of the first jobs, without a gap.
bool run_jobs(const Jobs& jobs, unsigned threads, const Runner& runner, ResultListener& listener);

}  // namespace tools
