// When faults have struck and nodes have stopped. What is one instant in virtual time takes some milliseconds in a live
// run: a process stops or starts after its fault, and faults that are due together come one after the other.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "sim/judge/verdict/verdict.hpp"

namespace sim {

class Strikes {
 public:
  // REQUIRES: the scenario outlives it.
  explicit Strikes(const Scenario& scenario) : scenario_{scenario}, awaited_(scenario.group.size()) {}

  void on(const core::Record& record);
  // The span begins with a strike, and outlasts it.
  [[nodiscard]] bool has_caused(const Span& span) const;

 private:
  // What a fault, or its end, has yet to do to a node.
  struct Awaited {
    enum class Change : std::uint8_t { none, stop, orderly_stop, start } change = Change::none;
    core::Instant due{};
  };

  void on_fault(const core::Record& record);
  void on_node(const core::Record& record, Awaited::Change change);
  void note_due(core::Instant at, core::Instant due);
  [[nodiscard]] core::Instant due_time(core::Instant at) const;

  const Scenario& scenario_;
  std::vector<Awaited> awaited_;                 // by node
  std::map<core::Instant, core::Instant> late_;  // when each record was due that came later
  std::set<core::Instant> struck_;               // as they were due
};

}  // namespace sim
