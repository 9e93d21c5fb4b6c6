#include "tools/fuzz/learner.hpp"

#include <utility>

#include "sim/hunt/swarm.hpp"

namespace tools {

sim::Scenario Learner::draw(std::uint64_t seed) const {
  constexpr std::uint64_t kLearner = 13;  // the stream's key
  sim::Random random{core::Rng::stream(seed, core::Purpose::fault, {kLearner})};
  if (known_.empty() || random.one_in(2)) return draw_new(random);
  const Way& way = draw_way(random);
  return sim::strike_at(*way.scenario, way.place, seed);
}

// A scenario that costs ten times as much is taken a tenth as often. So large ones are tried, but do not take all time.
sim::Scenario Learner::draw_new(sim::Random& random) const {
  constexpr std::uint64_t kSeeds = 1'000'000'000'000, kAlwaysTaken = 1'000;  // events
  const bool safety_only = random.one_in(3);
  for (;;) {
    sim::Scenario scenario = scenario_of(base_, 1 + random.below(kSeeds));
    if (base_ != nullptr) return scenario;
    if (safety_only) sim::cut_short(scenario);
    if (random.below(1 + sim::expected_events(scenario)) < kAlwaysTaken) return scenario;
  }
}

// Of a few, the one on which the least time has been spent.
const Learner::Way& Learner::draw_way(sim::Random& random) const {
  constexpr int kCandidates = 8;
  const Way* best = nullptr;
  for (int i = 0; i < kCandidates; ++i) {
    const Way& way = ways_[known_[random.below(known_.size())]];
    if (best == nullptr || way.runs * way.events < best->runs * best->events) best = &way;
  }
  return *best;
}

void Learner::end_round() {
  for (const FuzzRun& run : std::exchange(noted_, {})) learn(run);
}

// Runs near one that fails or halts would do the same, and faults after the calm would keep liveness from being judged.
void Learner::learn(const FuzzRun& run) {
  constexpr std::size_t kMostFaults = 40;
  const bool useful = !run.failure && !run.halted && run.scenario->faults.size() < kMostFaults;
  const core::Instant calm = core::Instant{} + sim::time_of_calm(*run.scenario);
  for (const auto& [feature, place] : run.first_hits) {
    Way& way = ways_[feature];
    ++way.runs;
    if (!useful || place.at >= calm || (way.scenario != nullptr && way.events <= run.events)) continue;
    if (way.scenario == nullptr) known_.push_back(feature);
    way = {run.scenario, place, run.events, way.runs};
  }
}

}  // namespace tools
