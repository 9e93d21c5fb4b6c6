#include "sim/search/styles/fault_kinds.hpp"

#include <algorithm>
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"

namespace sim {
namespace {

bool has_duplicates(const Scenario& scenario) {
  return scenario.network.duplicate_ppm > 0 || std::ranges::any_of(scenario.faults, [](const Fault& fault) {
           const LinkPatch* const patch = patch_of(fault.action);
           return patch != nullptr && patch->duplicate_ppm > 0U;
         });
}

}  // namespace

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

FaultKinds troubles_of(const LinkPatch& patch) {
  FaultKinds kinds;
  if (patch.loss_ppm > 0U) kinds.insert(FaultKind::loss);
  if (patch.latency || patch.bits_per_second) kinds.insert(FaultKind::delay);
  if (patch.reorder_ppm > 0U) kinds.insert(FaultKind::reorder);
  if (patch.duplicate_ppm > 0U) kinds.insert(FaultKind::duplicate);
  return kinds;
}

FaultKinds with_link_troubles(FaultKinds kinds, const Scenario& scenario) {
  using enum FaultKind;
  if (kinds.contains(link)) {
    kinds.insert({loss, delay, reorder});
    if (node_traits(scenario).tolerate_duplicates || has_duplicates(scenario)) kinds.insert(duplicate);
  }
  if (!kinds_with(kinds, effect::kDegradeLinks).empty()) kinds.insert(link);
  return kinds;
}

FaultKinds kinds_allowed_by(const Scenario& scenario) {
  using enum FaultKind;
  FaultKinds kinds{partition, link, pause, clock};
  if (may_sync(scenario)) kinds.insert({slow, hang});
  for (const Fault& fault : scenario.faults)
    if (const auto kind = type_of(fault.action).search) kinds.insert(*kind);
  if (can_lose_writes(scenario)) kinds.insert({crash, power_off});
  return with_link_troubles(kinds, scenario);
}

std::string kinds_left_out(const Scenario& scenario, const FaultKinds& kinds) {
  std::string names;
  for (std::size_t i = 0; i < kFaultKindNames.size(); ++i) {
    const auto kind = static_cast<FaultKind>(i);
    const PlayedBy nodes = type_of(kind).played_by;
    const bool possible =
        nodes == PlayedBy::all_nodes || (nodes == PlayedBy::servers_and_built_in_nodes && scenario.servers);
    const bool matters = !lacks_files_for(type_of(kind), scenario);
    if (possible && matters && !kinds.contains(kind))
      names.append(names.empty() ? "" : ", ").append(kFaultKindNames[i]);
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
  if (kinds.contains(link) && !kinds.contains(loss) && !scenario.file.empty() && scenario.network.loss_ppm > 0)
    advice.emplace_back("no loss is drawn, but the file's network has some, by default 1%; add `network: {loss: 0%}`");
  return advice;
}

}  // namespace sim
