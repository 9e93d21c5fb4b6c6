// Counts the events that a client was told are ordered, and that the group no longer has. No exemption applies.
//
// The group's order is that of the running leaders; without one, that of the nodes that run. An event is lost if none
// of them has it, and one has gone past it: beyond its number, or into a later epoch. A node that is only behind has
// lost nothing. It is lost, too, if no node has ever delivered it, or if all nodes were without their memory at once.
#pragma once

#include <map>

#include "sim/judge/facts/group_facts.hpp"

namespace sim {

class Losses {
 public:
  // REQUIRES: the facts outlive it, and know each record first.
  explicit Losses(const GroupFacts& run) : run_{run} {}

  void on_told(EventIndex event) { told_.insert(event); }
  // Both are copies of one request, so either keeps it.
  void on_second_copy(EventIndex first, EventIndex second) { copies_.emplace(first, second); }
  void on_lost_memory();

  [[nodiscard]] std::uint64_t count() const;

 private:
  [[nodiscard]] Members witnesses() const;

  const GroupFacts& run_;
  BitSet told_;
  BitSet wiped_;  // those of them that were told before all nodes were without memory
  std::multimap<EventIndex, EventIndex> copies_;
};

}  // namespace sim
