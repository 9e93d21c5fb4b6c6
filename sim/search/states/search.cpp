#include "sim/search/states/search.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"

namespace sim {

Search::Search(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
               Workers& workers)
    : model_{config, bounds, seed, Remember::no}, limits_{limits}, workers_{workers} {
  while (expanders_.size() < kExpanders)
    expanders_.push_back(std::make_unique<Expander>(config, bounds, seed, limits, index_));
  visited_ = Visited{expanders_.front()->uses_sleep_sets()};
  enter(expanders_.front()->initial());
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
  const std::span round = std::span{open_}.last(std::min(open_.size(), kExpanders * kShare));
  const std::span expanders = std::span{expanders_}.first((round.size() + kShare - 1) / kShare);
  workers_.run(expanders.size(), [&](std::size_t index) {
    const std::span share = round.subspan(index * kShare, std::min(kShare, round.size() - index * kShare));
    expanders[index]->expand(share, visited_);
    for (Reached& reached : share) reached.state.in_flight = std::vector<InFlightMessage>{};  // the workers free them
  });
  figures_.frontier -= round.size();
  open_.resize(open_.size() - round.size());
  workers_.run(2, [&](std::size_t index) {
    for (const auto& expander : expanders) index == 0 ? enter(expander->expansion()) : expander->model().tell(index_);
  });
  forget_if_full();
  if (choices_.size() > 2 * choices_kept_ + limits_.processes) drop_old_choices();
}

void Search::enter(Expansion& expansion) {
  figures_.steps += expansion.steps, figures_.beyond += expansion.beyond;
  for (const Reached& reached : expansion.reached) visited_.prefetch(reached.key);
  for (Reached& reached : expansion.reached)
    if (!counterexample_) enter(std::move(reached));
}

void Search::enter(Reached&& reached) {
  if (reached.violates) {
    counterexample_ = {*reached.state.ghost->violation(), path_of(reached.last)};
    return;
  }
  if (figures_.states == limits_.states) {
    ++figures_.frontier;
    return;
  }
  const auto [fresh, woken] = visited_.visit(reached.key, reached.asleep);
  if (!fresh && woken == 0) return;
  if (fresh) ++figures_.states, figures_.at_rest += reached.at_rest ? 1U : 0U;
  figures_.deepest = std::max(figures_.deepest, reached.last.depth);
  ++figures_.frontier;
  if (reached.last.depth >= limits_.depth) return;
  reached.woken = woken, reached.number = choices_.size();
  choices_.push_back(reached.last);
  open_.push_back(std::move(reached));
}

// The open states of a very wide search may have most of the processes. Then it waits until it has twice as many.
void Search::forget_if_full() {
  std::size_t processes = 0;
  for (const auto& expander : expanders_) processes += expander->model().processes();
  constexpr std::size_t kStatesPerProcess = 20;
  const auto allowed = static_cast<std::size_t>(
      std::clamp<std::uint64_t>(figures_.states / kStatesPerProcess, limits_.processes / 10, limits_.processes));
  if (processes < std::max(allowed, model_.processes())) return;
  std::vector<State> states;
  for (Reached& reached : open_) states.push_back(std::move(reached.state));
  model_.forget_all_but(states);
  for (std::size_t i = 0; i < states.size(); ++i) open_[i].state = std::move(states[i]);
  index_.clear();
  for (const auto& expander : expanders_) expander->model().forget_all_but({});
}

// Keeps those that lead to open states, and numbers them anew. Each comes after the one before it.
void Search::drop_old_choices() {
  std::vector<std::size_t> numbers(choices_.size(), Choice::kNone);
  for (const Reached& reached : open_)
    for (std::size_t at = reached.number; at != Choice::kNone && numbers[at] != 0; at = choices_[at].before)
      numbers[at] = 0;
  choices_kept_ = 0;
  for (std::size_t at = 0; at < choices_.size(); ++at) {
    if (numbers[at] == Choice::kNone) continue;
    Choice& kept = choices_[numbers[at] = choices_kept_++] = choices_[at];
    if (kept.before != Choice::kNone) kept.before = numbers[kept.before];
  }
  choices_.resize(choices_kept_);
  for (Reached& reached : open_) reached.number = numbers[reached.number];
}

// Takes the steps again, to learn the forced ones.
std::vector<Step> Search::path_of(Choice last) {
  std::vector<Choice> choices;
  for (; last.before != Choice::kNone; last = choices_[last.before]) choices.push_back(last);
  std::reverse(choices.begin(), choices.end());
  std::vector<Step> path;
  State state = model_.initial_state();
  for (const Choice& choice : choices) {
    for (std::vector<Step> next{choice.step}; path.size() < choice.depth; enabled_steps(state, next)) {
      core::check(!next.empty() && is_enabled(state, next.front()), "a step does what it was remembered to do");
      path.push_back(next.front());
      state = model_.apply_checked(state, path.back());
      next.clear();
    }
  }
  return path;
}

}  // namespace sim
