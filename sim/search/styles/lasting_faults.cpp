#include "sim/search/styles/lasting_faults.hpp"

#include <algorithm>

#include "sim/scenario/faults.hpp"
#include "sim/scenario/late_faults.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {
namespace {

// Of the file, in the order of their times, as far as the search may draw their kinds.
std::vector<Fault> lasting_faults(const ProgramSearch& search) {
  const Scenario& given = search.given;
  const auto time_of = [](const Fault& fault) { return std::get<At>(fault.trigger).at; };
  std::vector<Fault> lasting;
  for (const Fault& fault : given.faults) {
    const std::optional<FaultKind> kind = type_of(fault.action).search;
    if (!std::holds_alternative<At>(fault.trigger) || !takes_nodes_away(fault.action) || fault.lasts ||
        !in_force(given, fault, given.duration) || (kind && !search.kinds.contains(*kind)))
      continue;
    lasting.insert(std::ranges::upper_bound(lasting, time_of(fault), {}, time_of), fault);
  }
  return lasting;
}

// A group that has lost a disk or a member besides may have no majority left.
bool may_end_with_lasting_faults(const Draft& draft) {
  constexpr std::uint64_t kOneIn = 3;
  return draft.out.seed % kOneIn == 0 && !any_fault(draft.out, effect::kDamage | effect::kRemove) &&
         std::ranges::count(draft.out.expect.tolerated, kNoRecovery) == 0;
}

}  // namespace

// No fault strikes after a `calm`, so two others take its place.
Duration end_faults(Draft& draft, Duration gap) {
  Duration at = draft.until;
  const std::vector<Fault> lasting =
      may_end_with_lasting_faults(draft) ? lasting_faults(draft.search) : std::vector<Fault>{};
  if (lasting.empty()) {
    draft.add(At{at}, Calm{everybody()});
    return at;
  }
  for (Fault& fault : draft.out.faults) {
    if (is_use(fault.action)) continue;
    if (auto* const every = std::get_if<Every>(&fault.trigger))
      every->until = std::clamp(at, every->from, every->until);
    if (std::holds_alternative<When>(fault.trigger) && can_end(fault.action)) fault.lasts = fault.lasts.value_or(gap);
  }
  draft.add(At{at}, HealAll{});
  draft.add(At{at}, Restart{{{.who = Atom::Who::crashed}}});
  Duration written = Duration::forever();
  for (const Fault& fault : lasting) {
    if (std::get<At>(fault.trigger).at != written) at = at + gap;
    written = std::get<At>(fault.trigger).at;
    draft.add(At{at}, fault.action);
  }
  return at;
}

}  // namespace sim
