// Decides by replays whether smaller scenarios still fail in the same way. Replays them in several threads; none is
// tried twice.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/search/shrinking/failure.hpp"
#include "sim/search/shrinking/shrink.hpp"
#include "tools/base/status_line.hpp"
#include "tools/search/fuzz/shrink_failure.hpp"

namespace tools {

class ReplayOracle : public sim::TestOracle {
 public:
  // `wanted`: how the request's scenario fails.
  ReplayOracle(sim::Failure wanted, const ShrinkRequest& request);

  void take_shortcuts(bool takes);  // of programs: shared starts and a short overtime

  std::optional<std::size_t> first_failing(const std::vector<sim::Scenario>& candidates) override;
  void progress(const std::string& pass, const sim::Scenario& smallest) override;
  [[nodiscard]] bool cancelled() const override;
  [[nodiscard]] bool is_timed() const override { return is_timed_; }
  std::optional<core::Instant> time_of_failure(const sim::Scenario& scenario) override;

  // The search gets most of the request's time. This grants the rest, for the runs that check its result.
  void use_all_time() {
    end_ = last_end_;
    shortcuts_.longest_overtime = core::Duration::forever();
  }
  // In the wanted way.
  [[nodiscard]] bool fails(const sim::Scenario& scenario) const { return wanted_failure_in(scenario).has_value(); }
  // How many of the seeds 1 to kTriedSeeds fail by the wanted rule. nullopt: there was no time for all.
  [[nodiscard]] std::optional<unsigned> failing_seeds(const sim::Scenario& scenario) const;

  // The last candidate that has failed, or else the given scenario. It takes no run.
  [[nodiscard]] ShrinkResult result_so_far() const;

 private:
  using Clock = std::chrono::steady_clock;
  using Fingerprint = std::pair<std::uint64_t, std::uint64_t>;
  static Fingerprint fingerprint(sim::Scenario scenario);

  void keep_time_for_checks();
  [[nodiscard]] std::optional<core::Duration> time_left() const;
  // nullopt: it passes, or there is no time left.
  [[nodiscard]] std::optional<sim::Failure> failure_in(const sim::Scenario& scenario) const;
  [[nodiscard]] bool fails_without_trouble(const sim::Scenario& scenario) const;
  [[nodiscard]] std::optional<sim::Failure> wanted_failure_in(const sim::Scenario& scenario) const;

  sim::Scenario given_, smallest_;
  sim::Failure wanted_, last_failure_;
  std::function<void(const ShrinkResult&)> on_smaller_;
  std::size_t tried_ = 0;
  bool is_timed_;
  unsigned threads_;  // 0: one for each core
  Clock::duration time_{};
  Clock::duration longest_run_{};  // since the last smaller scenario was found
  std::optional<Clock::time_point> end_, last_end_;
  bool needs_trouble_ = false;  // the given scenario does not fail like this without faults and on a perfect network
  sim::Shortcuts shortcuts_;
  std::set<Fingerprint> passing_;
  std::map<Fingerprint, sim::Failure> failing_;
  std::optional<StatusLine> line_;  // nullopt: shows no progress
  std::string text_;                // for the line
};

}  // namespace tools
