// Finds the system call that made a record. Records are made some time later, from lines and packets, so the two are
// matched by their contents.
#pragma once

#include "sim/programs/debug/breakpoint.hpp"
#include "tools/runs/explain/causal_graph.hpp"

namespace tools {

class CallHistory {
 public:
  struct Entry : NodeCall {
    RecordIndex records = 0;  // that the run had by then
  };

  // REQUIRES: both outlive it, and the graph grows with the run.
  CallHistory(const CausalGraph& graph, const sim::Scenario& scenario) : graph_{graph}, scenario_{scenario} {}

  void add(NodeCall call);

  // Null: there is none.
  [[nodiscard]] const Entry* maker_of(RecordIndex record) const;
  [[nodiscard]] const Entry* first_crash() const;

 private:
  using Entries = std::vector<const Entry*>;

  // These return calls of the record's node that came before it.
  [[nodiscard]] Entries calls(RecordIndex record, const std::function<bool(const Entry&)>& fits) const;
  [[nodiscard]] Entries line_ends(RecordIndex record, const std::function<bool(const std::string&)>& fits) const;
  [[nodiscard]] const Entry* choose(RecordIndex record, const Entries& equal) const;

  [[nodiscard]] const Entry* of_line(RecordIndex record) const;
  [[nodiscard]] const Entry* of_packet(RecordIndex record) const;
  [[nodiscard]] const Entry* of_message(RecordIndex record) const;
  [[nodiscard]] const Entry* of_answer(RecordIndex record) const;
  [[nodiscard]] const Entry* of_violation(RecordIndex record) const;

  const CausalGraph& graph_;
  const sim::Scenario& scenario_;
  std::vector<Entry> entries_;
  std::map<std::pair<core::Member, int>, std::size_t> newest_;  // of each thread
};

}  // namespace tools
