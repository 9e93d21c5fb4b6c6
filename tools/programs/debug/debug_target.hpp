// The first of the two runs of `debug`: it finds the call in which the second one stops.
#pragma once

#include "tools/programs/debug/debug_calls.hpp"

namespace tools {

class DebugTarget final : private core::RecordSink {
 public:
  // `record`: kNoRecord for the one that completed the first failure. REQUIRES: the scenario outlives this.
  DebugTarget(const sim::Scenario& scenario, RecordIndex record)
      : scenario_{scenario}, calls_{graph_, scenario}, record_{record} {}

  // It never stops, and tells this of the calls.
  Breakpoint probe();
  // Runs the scenario, whose programs have that probe. Then it sets the breakpoint, and prints why. Throws BadInput.
  void find(const sim::Scenario& probed, Breakpoint& point);

 private:
  void on(const core::Record& record) override;
  void aim_at_violation(Breakpoint& point) const;
  void aim_at_record(RecordIndex record, Breakpoint& point) const;
  [[nodiscard]] std::vector<std::string> lines_after(RecordIndex line) const;
  [[nodiscard]] std::string traceback_until(RecordIndex line) const;  // "": it ends none
  [[nodiscard]] std::string nearby_lines(const CallHistory::Entry& call) const;

  const sim::Scenario& scenario_;
  CausalGraph graph_;
  CallHistory calls_;
  RecordIndex record_, violation_ = kNoRecord;
};

}  // namespace tools
