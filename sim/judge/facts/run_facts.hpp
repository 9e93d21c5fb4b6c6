// What has happened in a run so far: its faults, the states of its nodes, its leaders, and the open requests. It is
// built from records alone, so a trace or a live run has it too. Whoever needs one of these facts asks here.
#pragma once

#include "sim/judge/facts/conditions.hpp"
#include "sim/judge/facts/fault_spans.hpp"
#include "sim/judge/facts/node_spans.hpp"
#include "sim/judge/facts/open_requests.hpp"
#include "sim/judge/facts/running_leaders.hpp"
#include "sim/judge/facts/terms.hpp"

namespace sim {

struct RunFacts : core::RecordSink {
  // REQUIRES: the scenario outlives it.
  explicit RunFacts(const Scenario& given);
  RunFacts(const RunFacts&) = delete;
  RunFacts& operator=(const RunFacts&) = delete;

  void on(const core::Record& record) final;
  [[nodiscard]] bool needs_messages() const final { return false; }

  // The running node that leads the highest epoch, or kNobody.
  [[nodiscard]] Member leader() const;
  // For a request with `to: leader`, `follower` or `struck`; kNobody: no node has that role now.
  [[nodiscard]] Member node_in(AskedRole role) const;

  const Scenario& scenario;
  FaultSpans faults;
  Conditions conditions;  // what the faults in force amount to
  NodeSpans nodes;
  Terms terms;
  RunningLeaders running_leaders;
  OpenRequests requests;

 private:
  void on_fault(const core::Record& record);
  void on_node(const core::Record& record);
  void update_running_leader(Member node, core::Instant at);
  [[nodiscard]] Member last_struck() const;
};

}  // namespace sim
