// The smallest failing scenario so far, and the functions that replace it by a smaller one.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/search/shrinking/scenario_cost.hpp"
#include "sim/search/shrinking/shrink.hpp"

namespace sim {

// What programs need not survive unless their scenario asks for it. So no smaller scenario has more of it.
struct Harshness {
  bool early = false;       // a fault may strike before the servers are ready
  std::size_t outages = 0;  // targets that still cannot serve or talk at the end
  std::size_t nodes = 0;    // beside an outage, fewer may have no quorum
};

Harshness harshness_of(const Scenario& scenario);  // none, if it tests no programs

class ShrinkSearch {
 public:
  // REQUIRES: the oracle outlives it.
  // `other_seeds`: a candidate that passes with its own seed is tried with a few others too. In a scenario full of
  // randomness, leaving out anything changes all later random values, so a single seed proves little.
  ShrinkSearch(Scenario failing, TestOracle& oracle, bool other_seeds)
      : best_{std::move(failing)},
        cost_{cost_of(best_)},
        harshness_{harshness_of(best_)},
        oracle_{oracle},
        other_seeds_{other_seeds} {}

  [[nodiscard]] const Scenario& best() const { return best_; }
  [[nodiscard]] std::size_t tried() const { return tried_; }
  [[nodiscard]] bool over() const { return (work_ >= allowed_ && !oracle_.is_timed()) || oracle_.cancelled(); }
  // Each run of servers starts them anew. So changes that gain little are not tried, unless the user has given a time.
  [[nodiscard]] bool saves_runs() const;
  [[nodiscard]] std::optional<core::Instant> time_of_failure() { return oracle_.time_of_failure(best_); }
  // Extends the limit of work for a last pass, such as to show that nothing can be left out.
  void allow_more() { allowed_ += kWorkOfProof; }
  // Grants as much work as at the start, however much is left.
  void renew_work() { allowed_ = work_ + kMostWork; }
  void begin(const std::string& pass) { oracle_.progress(pass, best_); }

  // Tries make(0) .. make(count - 1), each a Scenario or an optional one. Adopts the first that is smaller and still
  // fails, and returns its index; nullopt: there is none. best() does not change before that, so `make` may use it.
  template <class Make>
  std::optional<std::size_t> adopt_first(std::size_t count, Make make) {
    for (std::size_t next = 0; next < count && !over();) {
      std::vector<std::size_t> numbers;
      std::vector<Scenario> batch;
      for (; next < count && batch.size() < kBatch; ++next) {
        if (!add_smaller(make(next), batch)) continue;
        numbers.push_back(next);
      }
      if (const std::optional<std::size_t> taken = take(std::move(batch))) return numbers[*taken];
    }
    return std::nullopt;
  }
  bool adopt_one_of(const std::vector<Scenario>& candidates) {
    return adopt_first(candidates.size(), [&](std::size_t i) { return candidates[i]; }).has_value();
  }
  // Adopts the candidate if it still fails, even if it is not smaller.
  bool adopt_equal(const Scenario& candidate);

 private:
  static constexpr std::size_t kBatch = 32;
  // In the unit of work_of(); a million takes about three seconds.
  static constexpr std::uint64_t kMostWork = 2'500'000, kWorkOfProof = 500'000;

  // As it will be tried. nullopt: no valid file could contain it, or right programs would fail.
  [[nodiscard]] std::optional<Scenario> valid(std::optional<Scenario> candidate) const;
  bool add_smaller(std::optional<Scenario> candidate, std::vector<Scenario>& batch) const;
  std::optional<std::size_t> take(std::vector<Scenario> batch);
  std::optional<std::size_t> first_failing(const std::vector<Scenario>& batch);

  Scenario best_;
  ScenarioCost cost_;
  Harshness harshness_;  // of the first scenario
  TestOracle& oracle_;
  bool other_seeds_;
  std::size_t tried_ = 0;
  std::uint64_t work_ = 0, allowed_ = kMostWork;
};

}  // namespace sim
