// Checks `durability`: an acknowledged event keeps its number for ever and is acknowledged only once. If fewer than a
// quorum still have their memory, the events that were acknowledged until then are exempt, but no later one is.
#pragma once

#include "sim/judge/facts/history.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class DurabilityChecker {
 public:
  DurabilityChecker(const core::Config& group, History& history, Findings& findings)
      : history_{&history}, findings_{&findings}, names_{group} {}

  void on_ack(const core::Record& record, EventIndex event);
  // To be called before the delivery is added to the history.
  void on_deliver(const core::Record& record, EventIndex event);
  void on_rejection(const core::Record& record, EventIndex entry, EventIndex rejected);
  void on_lost_quorum();
  void end(core::Instant at);

 private:
  // "n1:5, acknowledged at number 7, "
  [[nodiscard]] std::string acknowledged(EventIndex event) const;
  void promise(EventIndex event, core::Seq seq);
  void check_nodes(core::Instant at);

  History* history_;
  Findings* findings_;
  Names names_;
  BitSet acked_;                       // by EventIndex
  GrowingTable<EventIndex> promised_;  // by number: the event acknowledged there
};

}  // namespace sim
