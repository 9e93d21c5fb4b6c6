// Checks the total order: `prefix_agreement`, `no_gap`, `integrity`, `fifo` and `causal`. Each record is checked before
// it is added to the history.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "sim/judge/facts/history.hpp"
#include "sim/judge/safety/repeated_causes.hpp"
#include "sim/judge/verdict/findings.hpp"
#include "sim/judge/verdict/names.hpp"

namespace sim {

// REQUIRES: all that is given outlives it.
class OrderChecker {
 public:
  OrderChecker(const Scenario& scenario, History& history, Findings& findings)
      : scenario_{&scenario},
        history_{&history},
        findings_{&findings},
        names_{scenario.group},
        rolls_back_{has_disk_fault(scenario, DiskFault::What::rollback)},
        keeps_typed_order_{is_listed(scenario.expect.judged, "fifo")} {}

  [[nodiscard]] const Names& names() const { return names_; }  // they call observed events by their texts

  void on_submit(const core::Record& record, EventIndex event);
  // A node with an old disk uses the ids of its events again. That does no harm if it drops its state before it has a
  // leader to send them to.
  void on_restart(const core::Record& record);
  void on_leader(const core::Record& record);
  void on_deliver(const core::Record& record, EventIndex event);
  // The submitter was told that the event is rejected.
  void on_reject(const core::Record& record, EventIndex event);
  // An entry was delivered that rejects the event `rejected`.
  void on_rejection(const core::Record& record, EventIndex entry, EventIndex rejected);
  // A node claims to have everything up to record.seq, but no node ever delivered number `unknown`.
  void on_unknown_state(const core::Record& record, core::Seq unknown);

 private:
  void name_if_observed(const core::Record& record);
  [[nodiscard]] bool can_overtake(const std::vector<core::EventId>& causes) const;
  void report_reuse(const core::Record& record, EventIndex event, core::Instant at);
  void check_agreement(const core::Record& record, EventIndex event);
  [[nodiscard]] std::string difference(core::EventId one, core::EventId other) const;
  void check_gap(const core::Record& record);
  void check_position(const core::Record& record, EventIndex event);
  void check_first_delivery(const core::Record& record, EventIndex event);
  void check_fifo(const core::Record& record, EventIndex event);
  void check_causes(const core::Record& record, EventIndex event);

  const Scenario* scenario_;
  History* history_;
  Findings* findings_;
  Names names_;
  RepeatedCauses repeated_causes_{*history_, *findings_, names_};
  bool rolls_back_;         // some fault puts an old copy of a disk back
  bool keeps_typed_order_;  // a right chat may send a lost line again after a later one, so the file must ask for it
  BitSet hasty_;            // events of a test that could overtake a cause
  BitSet without_leader_;   // since a restart that may have been with an old disk
  std::map<core::Member, std::pair<core::Record, EventIndex>> reused_;  // by these: the first such `submit`
  std::map<core::EventId, std::string> long_texts_;                     // of observed events whose names are cut
};

}  // namespace sim
