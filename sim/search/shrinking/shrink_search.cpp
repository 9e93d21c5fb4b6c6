#include "sim/search/shrinking/shrink_search.hpp"

#include "sim/scenario/node_traits.hpp"
#include "sim/search/shrinking/shrink_edit.hpp"

namespace sim {
namespace {

constexpr std::uint64_t kOtherSeeds = 4;
constexpr std::uint64_t kProgramWork = 16'000;  // of a run of programs; so there are some 150 of them
constexpr std::uint64_t kSharedObjectWork = 300, kRequestWork = 20;

// Rough cost of a replay: heartbeats between all pairs of nodes, and a constant for the start.
std::uint64_t work_of(const Scenario& scenario) {
  if (node_traits(scenario).make_calls) return kProgramWork;
  if (!scenario.expect.command.empty()) return kProgramWork / 4;
  const std::uint64_t nodes = scenario.group.size();
  const std::uint64_t heartbeats = nodes * nodes * static_cast<std::uint64_t>(scenario.duration.ns / 1'000'000'000);
  if (!node_traits(scenario).are_processes) return 10 + heartbeats;
  return std::min(kProgramWork / 4, kSharedObjectWork + heartbeats + kRequestWork * size_of(scenario).sends);
}

}  // namespace

bool ShrinkSearch::saves_runs() const {
  return node_traits(best_).use_sockets && !oracle_.is_timed();
}

std::optional<Scenario> ShrinkSearch::valid(std::optional<Scenario> candidate) const {
  if (candidate) candidate = completed(std::move(*candidate));
  if (!candidate) return std::nullopt;
  const Harshness left = harshness_of(*candidate);
  const bool can_serve = left.outages == 0 || (left.outages <= harshness_.outages && left.nodes == harshness_.nodes);
  return can_serve && (harshness_.early || !left.early) ? std::move(candidate) : std::nullopt;
}

bool ShrinkSearch::add_smaller(std::optional<Scenario> candidate, std::vector<Scenario>& batch) const {
  candidate = valid(std::move(candidate));
  if (!candidate || cost_of(*candidate) >= cost_) return false;
  batch.push_back(std::move(*candidate));
  return true;
}

// Only candidates up to the one found count, because the oracle may or may not have tried later ones already.
std::optional<std::size_t> ShrinkSearch::first_failing(const std::vector<Scenario>& batch) {
  const std::optional<std::size_t> found = oracle_.first_failing(batch);
  const std::size_t count = found ? *found + 1 : batch.size();
  tried_ += count;
  for (std::size_t i = 0; i < count; ++i) work_ += work_of(batch[i]);
  return found;
}

std::optional<std::size_t> ShrinkSearch::take(std::vector<Scenario> batch) {
  if (batch.empty()) return std::nullopt;
  std::optional<std::size_t> found = first_failing(batch);
  for (std::uint64_t seed = 1; other_seeds_ && !found && seed <= kOtherSeeds; ++seed) {
    for (Scenario& candidate : batch) candidate.seed = seed;
    found = first_failing(batch);
  }
  if (!found) return std::nullopt;
  best_ = std::move(batch[*found]);
  cost_ = cost_of(best_);
  return found;
}

bool ShrinkSearch::adopt_equal(const Scenario& candidate) {
  std::optional<Scenario> complete = valid(candidate);
  return complete && take({std::move(*complete)});
}

}  // namespace sim
