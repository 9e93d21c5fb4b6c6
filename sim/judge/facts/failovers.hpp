// Tells the first election apart from the later times without a leader, and failovers from the rest of these.
//
// A failover begins when a fault strikes or a node stops. What is one instant in virtual time takes some milliseconds
// in a live run: a process stops or starts after its fault, and faults that are due together come one after the other.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "sim/judge/facts/run_facts.hpp"
#include "sim/judge/verdict/verdict.hpp"

namespace sim {

class Failovers {
 public:
  // REQUIRES: the facts outlive it.
  explicit Failovers(const RunFacts& run) : run_{run}, awaited_(run.scenario.group.size()) {}

  // Uses disturbances and role records, before the facts know them.
  void on(const core::Record& record);
  // REQUIRES: the judgement has its `leaderless` and `without_quorum`.
  void add_to(Judgement& judgement, core::Instant ended) const;

 private:
  // What a fault, or its end, has yet to do to a node.
  struct Awaited {
    enum class Change : std::uint8_t { none, stop, orderly_stop, start } change = Change::none;
    core::Instant due{};
  };

  void on_fault(const core::Record& record);
  void on_node(const core::Record& record, Awaited::Change change);
  void on_leader(const core::Record& record);
  void note_due(core::Instant at, core::Instant due);
  [[nodiscard]] core::Instant due_time(core::Instant at) const;
  [[nodiscard]] bool begins_with_strike(const Span& gap) const;  // and outlasts it

  const RunFacts& run_;
  std::vector<Awaited> awaited_;                 // by node
  std::map<core::Instant, core::Instant> late_;  // when each record was due that came later
  std::set<core::Instant> struck_;               // as they were due
  std::vector<Span> hung_;                       // from when the disk of a leader hung until another node led
};

}  // namespace sim
