// Visits all states of a small group that the bounds allow, each once.
//
// It works in rounds. A round takes the newest open states, so the search is nearly depth first and few states are
// open. The workers expand them at the same time, and only read the table of visited states. Then the results are
// entered in a fixed order. So figures and counterexample are the same for any number of workers.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/explore/expander.hpp"
#include "sim/explore/workers.hpp"

namespace sim {

struct Counterexample {
  InvariantViolation violation;
  std::vector<Step> path;  // from the initial state to the violation
};

struct SearchFigures {
  std::uint64_t states = 0;   // distinct ones that were stored; see expander.hpp
  std::uint64_t at_rest = 0;  // of these; merged steps never pass over one
  std::uint64_t steps = 0;
  std::uint64_t beyond = 0;    // steps that led to an epoch above the bounds
  std::uint64_t frontier = 0;  // states that were not expanded: at the depth limit, or not yet
  std::uint32_t deepest = 0;
  friend bool operator==(const SearchFigures&, const SearchFigures&) = default;
};

class Search final : private Workers::Job {
 public:
  // REQUIRES: config and workers outlive the search; see also Model.
  Search(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
         Workers& workers);

  // Continues for about so many steps. False: the search has ended.
  bool run(std::uint64_t steps);

  [[nodiscard]] const std::optional<Counterexample>& counterexample() const { return counterexample_; }
  [[nodiscard]] const SearchFigures& figures() const { return figures_; }
  [[nodiscard]] std::size_t bytes() const { return visited_.bytes(); }
  [[nodiscard]] bool exhausted() const { return figures_.frontier == 0 && !counterexample_; }

 private:
  // A choice in a run, and those before it. Forced steps follow it up to `depth`.
  struct Choice {
    Step chosen;
    std::uint32_t depth;
    std::shared_ptr<Choice> before;
    ~Choice();
  };
  struct Open {
    Reached reached;
    std::shared_ptr<Choice> last;
  };

  [[nodiscard]] bool goes_on() const;
  void run_round();
  void work(std::size_t worker, std::size_t index) override;
  void enter(Reached&& reached, const std::shared_ptr<Choice>& before);
  [[nodiscard]] std::vector<Step> path_of(const Choice* last);

  Model model_;
  SearchLimits limits_;
  Workers& workers_;
  std::vector<std::unique_ptr<Expander>> expanders_;  // by worker
  Visited visited_;
  std::vector<Open> open_, round_;
  std::vector<Expansion> expansions_;  // of round_
  SearchFigures figures_;
  std::optional<Counterexample> counterexample_;
};

}  // namespace sim
