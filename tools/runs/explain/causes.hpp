// The records that led to a given record: who submitted its event, who ordered it, and why that node was the leader.
#pragma once

#include <set>
#include <vector>

#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

class Causes {
 public:
  // REQUIRES: the graph outlives it.
  explicit Causes(const CausalGraph& graph) : graph_{graph} {}

  // The main causes of a record, itself included. All are in its causal past, except for faults (no message tells of
  // them) and drops (they are the reason why something did not happen).
  [[nodiscard]] std::set<RecordIndex> of(RecordIndex record) const;

  // Why `node` had not delivered the event of a `submit` before `until`: how far the event came, and what the node
  // delivered in its place, or last.
  [[nodiscard]] std::set<RecordIndex> of_missing_delivery(RecordIndex submit, core::Member node,
                                                          RecordIndex until) const;

  // The `order` record for the event of a `deliver` or `ack`; kNoRecord if there is none.
  [[nodiscard]] RecordIndex order_for(RecordIndex record) const;
  // The PROMISEs (recv) that made a node the leader. `leads`: the record in which it becomes the leader.
  [[nodiscard]] std::vector<RecordIndex> promises(RecordIndex leads) const;

 private:
  using Records = std::set<RecordIndex>;

  [[nodiscard]] RecordIndex leadership_at(RecordIndex record) const;
  void add_path(Records& found, RecordIndex from, RecordIndex to) const;
  void add_event(Records& found, RecordIndex record) const;
  void add_election(Records& found, RecordIndex leads) const;
  void add_leading_sender(Records& found, RecordIndex received) const;
  void add_suspicion(Records& found, RecordIndex suspicion) const;
  [[nodiscard]] bool heard_since(RecordIndex silence, RecordIndex suspicion) const;
  void add_epoch(Records& found, RecordIndex record) const;

  const CausalGraph& graph_;
};

}  // namespace tools
