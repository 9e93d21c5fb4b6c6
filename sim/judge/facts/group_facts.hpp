// The facts of a run, and what follows from them for its group: who votes, who is connected, who leads whom, and what
// each node has delivered. The judge keeps them up to date, and its rules ask them.
#pragma once

#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/facts/held_up_links.hpp"
#include "sim/judge/facts/history.hpp"
#include "sim/judge/facts/known_losses.hpp"
#include "sim/judge/facts/run_facts.hpp"

namespace sim {

struct GroupFacts final : RunFacts {
  // REQUIRES: the scenario outlives it.
  explicit GroupFacts(const Scenario& given);

  // The leader of a component, or kNobody: of its members that lead and reach a quorum, the one with the highest epoch.
  // A leader whose disk hangs belongs to no component. It counts as long as all members but the `troubled` follow it:
  // while there is nothing to write, it leads like any other.
  // Where epochs need a majority, a newer epoch anywhere ends the older ones, so a leader of an older one does not
  // count.
  [[nodiscard]] Member leader_of(const Component& component, const BitSet& troubled = {}) const;

  // The record shows its node that the sender runs. A kernel accepts, closes and resets connections by itself.
  [[nodiscard]] bool is_sign_of_life(const core::Record& record) const;

  void note_removals(const core::Record& disturbance);

  KnownLosses known_losses;
  Electorate electorate;
  Connectivity connectivity;
  HeldUpLinks held_up;
  History history;
  BitSet removed;  // by the fault `remove`, since their last start
};

}  // namespace sim
