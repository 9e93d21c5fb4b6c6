// Edits that take parts out of a scenario and leave a valid scenario.
#pragma once

#include <optional>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

enum class PartKind : std::uint8_t { load, fault, membership, event, fate, step, dispatch, lights };
struct Part {
  PartKind kind{};
  std::size_t index = 0;  // in the scenario's list of that kind
};
using Parts = std::vector<Part>;

Parts parts_of(const Scenario& scenario);                 // of all kinds but fates and steps
Parts parts_of(const Scenario& scenario, PartKind kind);  // of this kind

// An event that depends on a removed event then depends on the causes of that one.
Scenario without(Scenario scenario, const Parts& parts);

// `become[member]`: its new number, or kNobody to remove it. Members with the same new number become one node. Parts
// that concern no remaining member are removed.
Scenario renumbered(const Scenario& scenario, const std::vector<Member>& become);
Scenario without_nodes(const Scenario& scenario, const std::vector<Member>& nodes);
// Removes `from`; `to` does everything that `from` did.
Scenario merged(const Scenario& scenario, Member from, Member to);

// The members of a file that gives only their number.
std::vector<core::MemberInfo> plain_members(std::size_t count);

// Shortens the run and removes everything that would come later. REQUIRES: duration > 0.
Scenario cut_to(Scenario scenario, Duration duration);

// Removes the faults and requests that begin in this time, and moves all later ones up. A `calm` stays.
Scenario without_stretch(Scenario scenario, Duration from, Duration until);

// Computes founders and digests from the rest. nullopt: no valid file could contain this scenario.
std::optional<Scenario> completed(Scenario scenario);

}  // namespace sim
