// Finds the lines of a story that tell what its scenario has planned: the beginning and end of each fault, the record
// that sets it off, the leader that follows, and who joins or leaves.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

class KeyLines {
 public:
  // REQUIRES: the scenario outlives it.
  explicit KeyLines(const sim::Scenario& scenario);

  // Of a `fault` or `heal`. `has_line`: false if the next records of its nodes tell it.
  Stays on_fault(const core::Record& record, bool has_line);
  // Of a record that starts, stops, pauses or resumes a node, or asks it to leave.
  Stays on_node(const core::Record& record);
  Stays on_new_leader() { return std::exchange(next_leader_, Stays::no); }
  // Takes all records, to find the steps of events, crashes and lamps for which the `when` of a fault waits.
  void on(const core::Record& record);
  // Of a `fault`: words to end its line with. Empty if it has not waited for such a step.
  [[nodiscard]] std::string cause_of(const core::Record& record) const;

 private:
  struct Watch {
    const sim::When* when;
    std::uint64_t seen = 0;
    std::string cause{};
  };

  [[nodiscard]] bool is_followed(std::uint64_t fault) const;

  const sim::Scenario& scenario_;
  std::map<std::uint64_t, Watch> watches_;               // by the fault's place in the file
  std::set<std::pair<core::Kind, std::uint64_t>> told_;  // likewise
  std::map<core::Member, Stays> struck_;                 // their next line tells a fault
  std::set<core::Member> leavers_;
  Stays next_leader_ = Stays::no;
};

}  // namespace tools
