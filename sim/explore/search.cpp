#include "sim/explore/search.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace sim {

// One after the other: a run can be longer than the stack is deep.
Search::Choice::~Choice() {
  while (before.use_count() == 1) before = std::exchange(before->before, nullptr);
}

Search::Search(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
               Workers& workers)
    : model_{config, bounds, seed}, limits_{limits}, workers_{workers} {
  while (expanders_.size() < workers.size())
    expanders_.push_back(std::make_unique<Expander>(config, bounds, seed, limits));
  visited_ = Visited{expanders_.front()->uses_sleep_sets()};
  enter(expanders_.front()->initial(), nullptr);
}

bool Search::goes_on() const {
  return !open_.empty() && !counterexample_ && figures_.states < limits_.states;
}

bool Search::run(std::uint64_t steps) {
  const std::uint64_t until = figures_.steps + steps;
  while (goes_on() && figures_.steps < until) run_round();
  return goes_on();
}

void Search::run_round() {
  constexpr std::size_t kRound = 256;  // states; many more would not fit into the caches
  const auto first = open_.end() - static_cast<std::ptrdiff_t>(std::min(open_.size(), kRound));
  round_.assign(std::make_move_iterator(first), std::make_move_iterator(open_.end()));
  open_.erase(first, open_.end());
  figures_.frontier -= round_.size();
  expansions_.resize(std::max(expansions_.size(), round_.size()));
  workers_.run(round_.size(), *this);
  for (std::size_t i = 0; i < round_.size(); ++i) {
    figures_.steps += std::exchange(expansions_[i].steps, 0);
    figures_.beyond += std::exchange(expansions_[i].beyond, 0);
    for (Reached& reached : expansions_[i].reached)
      if (!counterexample_) enter(std::move(reached), round_[i].last);
  }
}

void Search::work(std::size_t worker, std::size_t index) {
  const Reached from = std::move(round_[index].reached);  // so the workers free it, too
  expansions_[index].reached.clear();
  expanders_[worker]->expand(from, visited_, expansions_[index]);
}

void Search::enter(Reached&& reached, const std::shared_ptr<Choice>& before) {
  const auto choice = [&] { return std::shared_ptr<Choice>(new Choice{reached.chosen, reached.depth, before}); };
  if (const auto& violation = reached.state.ghost.violation()) {
    counterexample_ = {*violation, path_of(choice().get())};
    return;
  }
  if (figures_.states == limits_.states) {
    ++figures_.frontier;
    return;
  }
  const auto [fresh, woken] = visited_.visit(reached.key, reached.asleep);
  if (!fresh && woken == 0) return;
  if (fresh) ++figures_.states, figures_.at_rest += reached.state.at_rest() ? 1U : 0U;
  figures_.deepest = std::max(figures_.deepest, reached.depth);
  ++figures_.frontier;
  if (reached.depth >= limits_.depth) return;
  reached.woken = woken;
  std::shared_ptr<Choice> last = choice();
  open_.push_back({std::move(reached), std::move(last)});
}

// Takes the steps again, to learn the forced ones.
std::vector<Step> Search::path_of(const Choice* last) {
  std::vector<const Choice*> choices;
  for (; last != nullptr && last->depth > 0; last = last->before.get()) choices.push_back(last);
  std::reverse(choices.begin(), choices.end());
  std::vector<Step> path;
  State state = model_.initial_state();
  for (const Choice* choice : choices) {
    for (std::vector<Step> next{choice->chosen}; path.size() < choice->depth; enabled_steps(state, next)) {
      path.push_back(next.front());
      state = model_.apply_checked(state, path.back());
      next.clear();
    }
  }
  return path;
}

}  // namespace sim
