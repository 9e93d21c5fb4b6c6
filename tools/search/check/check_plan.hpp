// Which searches `check` makes, and in which order.
#pragma once

#include <span>
#include <vector>

#include "sim/run/stepped/state.hpp"
#include "sim/scenario/scenario.hpp"

namespace tools {

// A group, and what may happen to it.
struct Scope {
  sim::Scenario group;  // only members and settings
  sim::Bounds bounds;
};

// A scenario with the members and settings of this one, and nothing else. Throws BadInput if it cannot be explored.
sim::Scenario group_of(const sim::Scenario& scenario);
sim::Scenario group_of_size(std::size_t nodes);

// If the user asks for nothing special: three nodes with many faults of the common kinds in one run, and three and four
// nodes with a few faults of any kind.
std::vector<Scope> default_scopes();

// One search: all runs of a scope with at most so many external events.
struct Stage {
  std::size_t scope = 0;  // index
  unsigned together = 0;
  friend bool operator==(const Stage&, const Stage&) = default;
};

// All runs with one fault or event, then all with two, and so on: most defects need few of them, and each one more
// makes about ten times as many states.
std::vector<Stage> stages_of(std::span<const Scope> scopes);

}  // namespace tools
