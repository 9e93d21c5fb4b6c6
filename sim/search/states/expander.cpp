#include "sim/search/states/expander.hpp"

#include <algorithm>

namespace sim {
namespace {

void prefetch_outputs(const Reaction* reaction) {
  if (reaction != nullptr)
    for (const Output& output : reaction->outputs) core::prefetch_line(&output);
}

}  // namespace

Expander::Expander(const core::Config& config, const Bounds& bounds, std::uint64_t seed, const SearchLimits& limits,
                   const Index& shared)
    : bounds_{bounds}, limits_{limits}, model_{config, bounds, seed, Remember{limits.remember_steps}, &shared} {
  if (uses_sleep_sets()) sleep_sets_ = SleepSets{config.size()};
}

// If it has a violation, the first step reports that: a scenario needs one.
Reached Expander::initial() {
  Reached first{.state = model_.initial_state()};
  first.key = key_of(first), first.at_rest = first.state.at_rest();
  return first;
}

void Expander::expand(std::span<const Reached> states, const Visited& visited) {
  expansion_.reached.clear();
  expansion_.steps = expansion_.beyond = 0;
  branches_.clear();
  for (const Reached& from : states) add_branches(from);
  for (std::size_t begun = 0; begun < branches_.size();) {
    const std::span runs = std::span{runs_}.first(std::min(runs_.size(), branches_.size() - begun));
    for (Run& run : runs) {
      const auto& [from, step, asleep] = branches_[begun++];
      run.reached.state = from->state, run.reached.asleep = asleep;
      run.reached.last = {step, from->last.depth, from->number};
      run.from = from, run.next = model_.announce(from->state, step), run.counts = true;
    }
    follow(runs, visited);
    for (const Run& run : runs)
      if (run.counts && (run.reached.violates || !visited.covers(run.reached.key, run.reached.asleep)))
        expansion_.reached.push_back(run.reached);
  }
}

void Expander::add_branches(const Reached& from) {
  steps_.clear();
  enabled_steps(from.state, steps_);
  StepSet asleep = from.asleep;
  for (const Step& step : steps_) {
    const StepSet own = sleep_sets_.set_of(from.state, step);
    if (from.woken != 0 ? (own & from.woken) == 0 : (own & from.asleep) != 0) continue;
    branches_.push_back({&from, step, sleep_sets_.still_asleep(asleep, own)});
    asleep |= own;
  }
}

void Expander::follow(std::span<Run> runs, const Visited& visited) {
  for (Run& run : runs) going_.push_back(&run);
  while (!going_.empty()) {
    for (Run* run : going_) model_.look_up(run->reached.state, run->next);
    for (const Run* run : going_) prefetch_outputs(run->next.known.reaction);
    for (Run* run : going_) take_next(*run);
    std::size_t left = 0;
    for (Run* run : going_) {
      if (find_forced_step(*run))
        going_[left++] = run;
      else
        end(*run, visited);
    }
    going_.resize(left);
  }
}

// If a crash can cut a step short, each way to do that is a branch of its own.
void Expander::take_next(Run& run) {
  State& state = run.reached.state;
  model_.take_checked(state, run.next), ++expansion_.steps;
  if (run.reached.last.depth++ != run.from->last.depth) return;  // it was forced
  if (run.reached.last.step.cut == 0 && state.left.allow(&Bounds::crashes))
    for (const std::uint8_t cut : model_.crash_points())
      branches_.emplace_back(Branch{run.from, run.reached.last.step}).step.cut = cut;
  if (is_of_other_shard(run.from->state, state) && !has_ended(state)) run.counts = false;
}

// While a crash is left, every step can be cut short, so there always is a choice. Quiet states are always stored: so
// many runs meet in them that this saves a third of all steps. So is one in every so many, or a cycle without a choice
// would never end.
bool Expander::find_forced_step(Run& run) {
  constexpr std::uint32_t kMost = 64;
  Reached& reached = run.reached;
  const State& state = reached.state;
  const std::uint32_t depth = reached.last.depth;
  if (!limits_.merge_steps || !run.counts || depth >= limits_.depth || depth > run.from->last.depth + kMost)
    return false;
  if (state.left.allow(&Bounds::crashes) || state.quiet() || has_ended(state)) return false;
  steps_.clear();
  enabled_steps(state, steps_);
  if (steps_.size() != 1) return false;
  const StepSet own = sleep_sets_.set_of(state, steps_.front());
  if ((own & reached.asleep) != 0) return false;
  reached.asleep = sleep_sets_.still_asleep(reached.asleep, own);
  run.next = model_.announce(state, steps_.front());
  return true;
}

void Expander::end(Run& run, const Visited& visited) {
  Reached& reached = run.reached;
  reached.violates = reached.state.ghost->violation().has_value();
  if (run.counts && !reached.violates && !model_.within_bounds(reached.state)) ++expansion_.beyond, run.counts = false;
  if (!run.counts) return;
  reached.at_rest = reached.state.at_rest();
  reached.key = key_of(reached);
  // Back where it began, as after a heartbeat without news. With sleep sets, that may still wake steps.
  if (reached.key == run.from->key && !reached.violates && !uses_sleep_sets()) run.counts = false;
  if (run.counts) visited.prefetch(reached.key);
}

bool Expander::has_ended(const State& state) const {
  return state.ghost->violation() || !model_.within_bounds(state);
}

// With a limit of depth, the same state at different depths counts as different, since less can follow at a greater
// depth.
core::Digest Expander::key_of(const Reached& reached) const {
  core::Digest key = reached.state.fingerprint();
  if (limits_.depth != SearchLimits::kAnyDepth) key.high = core::mix64(key.high + reached.last.depth);
  return key;
}

bool Expander::is_of_other_shard(const State& before, const State& after) const {
  const auto is_split = [&](const State& state) { return bounds_.together - state.left.together >= limits_.split_at; };
  if (limits_.shards == 1 || is_split(before) || !is_split(after)) return false;
  return after.fingerprint().high % limits_.shards != limits_.shard;
}

}  // namespace sim
