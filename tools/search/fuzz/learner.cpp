#include "tools/search/fuzz/learner.hpp"

#include <utility>

#include "sim/scenario/node_traits.hpp"
#include "sim/search/random/swarm.hpp"

namespace tools {

Drawn Learner::draw(std::uint64_t seed) const {
  constexpr std::uint64_t kLearner = 13;  // the stream's key
  sim::Random random{core::Rng::stream(seed, core::Purpose::fault, {kLearner})};
  const Way* way = ways_.empty() || random.one_in(2) ? nullptr : &draw_way(random);
  if (way != nullptr && node_traits(*way->scenario).serve_requests)
    return {strike_at(base_->source_of(*way->scenario), *way->scenario, way->place, seed)};
  Drawn drawn{way != nullptr ? sim::strike_at(*way->scenario, way->place, seed) : draw_new(random)};
  if (first_round_ || !random.one_in(kWholeOneIn)) drawn.ends_at_rest_from = earliest_end(drawn.scenario);
  return drawn;
}

// Large groups are tried, too, but do not take all time.
sim::Scenario Learner::draw_new(sim::Random& random) const {
  constexpr std::uint64_t kSeeds = 1'000'000'000'000, kLargeOneIn = 10;
  const std::uint64_t seed = 1 + random.below(kSeeds);
  const bool small = base_ == nullptr && (first_round_ || !random.one_in(kLargeOneIn));
  return small ? sim::small_swarm(seed) : scenario_of(base_ == nullptr ? nullptr : &base_->for_seed(seed), seed);
}

// Of a few, the one on which the least time has been spent.
const Learner::Way& Learner::draw_way(sim::Random& random) const {
  constexpr int kCandidates = 8;
  const auto spent = [this](const Way& way) { return features_.at(way.feature).runs * way.events; };
  const Way* best = nullptr;
  for (int i = 0; i < kCandidates; ++i) {
    const Way& way = ways_[random.below(ways_.size())];
    if (best == nullptr || spent(way) < spent(*best)) best = &way;
  }
  return *best;
}

void Learner::end_round() {
  first_round_ = false;
  for (const FuzzRun& run : std::exchange(noted_, {})) learn(run);
}

// Runs near one that fails or halts would do the same, and faults after the calm would keep liveness from being judged.
void Learner::learn(const FuzzRun& run) {
  constexpr std::size_t kMostFaults = 50;
  const bool useful = !run.failure && !run.halted && run.scenario->faults.size() < kMostFaults;
  const core::Instant calm = core::Instant{} + sim::time_of_calm(*run.scenario);
  for (const auto& [feature, place] : run.first_hits) {
    auto& [runs, way] = features_[feature];
    ++runs;
    if (!useful || place.at >= calm || (way && ways_[*way].events <= run.events)) continue;
    if (!way) way = ways_.size(), ways_.emplace_back();
    ways_[*way] = {feature, run.scenario, place, run.events};
  }
}

}  // namespace tools
