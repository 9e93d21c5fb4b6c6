#include "sim/explore/expander.hpp"

namespace sim {

Expander::Expander(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits)
    : bounds_{bounds}, limits_{limits}, model_{config, bounds, seed} {
  if (uses_sleep_sets()) sleep_sets_ = SleepSets{config.size()};
}

Reached Expander::initial() {
  draft_.start_from(model_.initial_state());
  return {.state = draft_.finish(), .key = key_at(0)};
}

// If a crash can cut a step short, each way to do that is a step of its own.
void Expander::expand(const Reached& from, const Visited& visited, Expansion& out) {
  choices_.clear();
  enabled_steps(from.state, choices_);
  StepSet asleep = from.asleep;
  for (std::size_t i = 0; i < choices_.size(); ++i) {
    const Step step = choices_[i];
    const StepSet own = sleep_sets_.set_of(from.state, step);
    if (step.cut == 0 && (from.woken != 0 ? (own & from.woken) == 0 : (own & from.asleep) != 0)) continue;
    Reached next{.state = {}, .chosen = step, .depth = from.depth + 1, .asleep = sleep_sets_.still_asleep(asleep, own)};
    asleep |= own;
    draft_.start_from(from.state);
    model_.take_checked(draft_, step), ++out.steps;
    if (step.cut == 0 && draft_.state().left.allow(&Bounds::crashes))
      for (const std::uint8_t cut : model_.crash_points()) choices_.emplace_back(step).cut = cut;
    if (!has_ended() && is_of_other_shard(from.state)) continue;
    if (limits_.merge_steps) take_forced_steps(next, out);
    const bool violated = draft_.state().ghost.violation().has_value();
    if (!violated && has_ended()) {
      ++out.beyond;
      continue;
    }
    next.key = key_at(next.depth);
    if (!violated && visited.covers(next.key, next.asleep)) continue;
    next.state = draft_.finish();
    out.reached.push_back(std::move(next));
    if (violated) return;
  }
}

bool Expander::has_ended() {
  return draft_.state().ghost.violation() || !model_.within_bounds(draft_.state());
}

// While a crash is left, every step can be cut short, so there always is a choice. States at rest are always stored:
// many runs meet in them. So is one in every so many, or a cycle without a choice would never end.
void Expander::take_forced_steps(Reached& next, Expansion& out) {
  constexpr int kMost = 64;
  const State& state = draft_.state();
  for (int i = 0; i < kMost && next.depth < limits_.depth; ++i) {
    if (state.left.allow(&Bounds::crashes) || has_ended() || state.at_rest()) return;
    forced_.clear();
    enabled_steps(state, forced_);
    if (forced_.size() != 1) return;
    const StepSet own = sleep_sets_.set_of(state, forced_.front());
    if ((own & next.asleep) != 0) return;
    next.asleep = sleep_sets_.still_asleep(next.asleep, own);
    model_.take_checked(draft_, forced_.front()), ++out.steps, ++next.depth;
  }
}

// With a limit of depth, the same state at different depths counts as different, since less can follow at a greater
// depth.
core::Digest Expander::key_at(std::uint32_t depth) {
  core::Digest key = draft_.fingerprint();
  if (limits_.depth != SearchLimits::kAnyDepth) key.high = core::mix64(key.high + depth);
  return key;
}

bool Expander::is_of_other_shard(const State& before) {
  const auto is_split = [&](const State& state) { return bounds_.together - state.left.together >= limits_.split_at; };
  if (limits_.shards == 1 || is_split(before) || !is_split(draft_.state())) return false;
  return draft_.fingerprint().high % limits_.shards != limits_.shard;
}

}  // namespace sim
