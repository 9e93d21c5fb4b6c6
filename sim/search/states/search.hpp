// Visits all states of a small group that the bounds allow, each once.
//
// It works in rounds. A round takes the newest open states, so the search is nearly depth first and few states are
// open. They are dealt to a fixed number of expanders. The workers run these at the same time, and only read what the
// search knows. Then the results are entered in a fixed order. So figures and counterexample are the same for any
// number of workers.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/search/states/expander.hpp"
#include "sim/search/states/workers.hpp"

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

class Search {
 public:
  static constexpr std::size_t kExpanders = 8;  // more workers have nothing to do

  // REQUIRES: config and workers outlive the search; see also Model.
  Search(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
         Workers& workers);

  // Continues for about so many steps. False: the search has ended.
  bool run(std::uint64_t steps);

  [[nodiscard]] const std::optional<Counterexample>& counterexample() const { return counterexample_; }
  [[nodiscard]] const SearchFigures& figures() const { return figures_; }
  [[nodiscard]] bool exhausted() const { return figures_.frontier == 0 && !counterexample_; }

 private:
  static constexpr std::size_t kShare = 64;  // states for an expander in a round; more would not fit into the caches

  [[nodiscard]] bool goes_on() const;
  void run_round();
  void enter(Expansion& expansion);
  void enter(Reached&& reached);
  void forget_if_full();
  void drop_old_choices();
  [[nodiscard]] std::vector<Step> path_of(Choice last);

  Model model_;  // computes each step, and owns the parts of open states when the expanders forget theirs
  SearchLimits limits_;
  Workers& workers_;
  Index index_;
  std::vector<std::unique_ptr<Expander>> expanders_;
  Visited visited_;
  std::vector<Choice> choices_;   // that lead to open states, and some more
  std::size_t choices_kept_ = 0;  // by the last drop_old_choices()
  std::vector<Reached> open_;
  SearchFigures figures_;
  std::optional<Counterexample> counterexample_;
};

}  // namespace sim
