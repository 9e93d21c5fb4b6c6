// Exports a run to ShiViz (Beschastnikh and others: "Visualizing distributed system executions", TOSEM 2020): two lines
// for each record of a node, with its vector clock (Mattern: "Virtual time and global states of distributed systems",
// 1989).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/runs/export/export.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

// ShiViz requires of the clocks: a host counts its own records from 1 without gaps; a clock names only hosts that have
// records, its own host included; and it includes the clocks of all records that it depends on. A host that restarts
// continues its count.
class ShivizExport : public Export {
 public:
  // Writes the header: a regular expression that parses two lines. REQUIRES: the scenario outlives it.
  ShivizExport(const sim::Scenario& scenario, Output out);

  void on(const core::Record& record) override;
  void end(core::Instant at) override;

 private:
  using Clock = std::map<core::Member, std::uint64_t>;

  RecordText record_text_;
  Output out_;
  std::string buffer_;
  std::map<core::Member, Clock> clocks_;
  std::map<std::uint64_t, Clock> sent_;  // by message number; kept, since a message may arrive twice
};

}  // namespace tools
