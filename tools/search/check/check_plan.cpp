#include "tools/search/check/check_plan.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/stepped/model.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {
namespace {

// The last event that the bounds allow adds few states, so the search before it would be mostly in vain.
bool is_worth_a_search(const sim::Bounds& bounds, unsigned together) {
  if (together == bounds.most_together()) return true;
  return together > 0 && together < bounds.most_together() && (together <= 3 || together + 1 < bounds.total());
}

}  // namespace

sim::Scenario group_of(const sim::Scenario& scenario) {
  const core::Config& group = scenario.group;
  if (group.size() > sim::Model::kMost)
    throw BadInput(scenario.file + ": has " + std::to_string(group.size()) +
                   " nodes; check explores groups of at most " + std::to_string(sim::Model::kMost));
  if (group.storage == core::Storage::memory)
    throw BadInput(scenario.file + ": check explores only groups with durable storage");
  if (!scenario.membership.empty())
    throw BadInput(scenario.file +
                   ": check takes no `join` or `leave` in the workload; remove them, and let nodes leave and join "
                   "again by --leaves");
  sim::Scenario only;
  only.included = scenario.included;
  only.seed = scenario.seed;
  only.group = group;
  only.group.apps = {};
  only.expect.settle = group.timing.election_timeout * 3;
  return only;
}

sim::Scenario group_of_size(std::size_t nodes) {
  return group_of(std::get<sim::Scenario>(sim::decode("version: 1\nnodes: " + std::to_string(nodes) + "\n", "")));
}

std::vector<Scope> default_scopes() {
  constexpr sim::Bounds any_kind{.duplicates = 1, .hangs = 1, .leaves = 1, .late = 1, .together = 3, .replace = true};
  return {{group_of_size(3), {}}, {group_of_size(3), any_kind}, {group_of_size(4), any_kind}};
}

std::vector<Stage> stages_of(std::span<const Scope> scopes) {
  std::vector<Stage> stages;
  for (std::size_t scope = 0; scope < scopes.size(); ++scope)
    for (unsigned together = 0; together <= scopes[scope].bounds.most_together(); ++together)
      if (is_worth_a_search(scopes[scope].bounds, together)) stages.push_back({scope, together});
  std::ranges::sort(stages, {}, [](const Stage& stage) { return std::pair{stage.together, stage.scope}; });
  return stages;
}

}  // namespace tools
