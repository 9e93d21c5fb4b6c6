#include "sim/search/fault_kinds.hpp"

#include <algorithm>
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {

std::optional<FaultKind> fault_kind_named(std::string_view name) {
  const auto* const found = std::ranges::find(kFaultKindNames, name);
  if (found == kFaultKindNames.end()) return std::nullopt;
  return static_cast<FaultKind>(found - kFaultKindNames.begin());
}

std::vector<FaultKind> kinds_with(const FaultKinds& kinds, FaultEffects any) {
  std::vector<FaultKind> found;
  for (const FaultKind kind : kinds)
    if (type_of(kind).has(any)) found.push_back(kind);
  return found;
}

FaultKinds kinds_allowed_by(const Scenario& scenario) {
  using enum FaultKind;
  FaultKinds kinds{partition, link, pause, clock};
  if (node_traits(scenario).make_calls) kinds.insert({slow, hang});
  for (const Fault& fault : scenario.faults)
    if (const auto kind = type_of(fault.action).search) kinds.insert(*kind);
  if (can_lose_writes(scenario)) kinds.insert({crash, power_off});
  return kinds;
}

std::string kinds_left_out(const Scenario& scenario, const FaultKinds& kinds) {
  std::string names;
  for (std::size_t i = 0; i < kFaultKindNames.size(); ++i) {
    const auto kind = static_cast<FaultKind>(i);
    const PlayedBy nodes = type_of(kind).played_by;
    const bool possible = nodes == PlayedBy::all_nodes || (nodes == PlayedBy::servers && scenario.servers);
    if (possible && !kinds.contains(kind)) names.append(names.empty() ? "" : ", ").append(kFaultKindNames[i]);
  }
  if (names.empty()) return "";
  std::string flags = kinds.contains(FaultKind::crash) ? "--power-loss" : "--crashes or --power-loss";
  flags = kinds.contains(FaultKind::power_off) ? "" : "allow more with " + flags + ", or ";
  return "left out: " + names + "; " + flags + "list all that you want with --faults";
}

std::vector<std::string> advice_on_kinds(const Scenario& scenario, const FaultKinds& kinds) {
  using enum FaultKind;
  const bool restarts = !kinds_with(kinds, effect::kStop).empty();
  const bool damages = !kinds_with(kinds, effect::kDamage).empty();
  std::vector<std::string> advice;
  if (!restarts && (damages || kinds.contains(torn_write)))
    advice.emplace_back("torn writes and damaged files show at a restart, and none is allowed; add --power-loss");
  if (damages && scenario.group.size() == 1)
    advice.emplace_back("damage strikes the only copy of the data, so a failure need not be a bug; use several nodes");
  return advice;
}

}  // namespace sim
