// Makes records of the suspicions that programs and servers print.
#pragma once

#include <set>
#include <string>

#include "core/step/effects.hpp"
#include "sim/judge/verdict/note.hpp"
#include "sim/programs/output/node_numbers.hpp"
#include "sim/programs/output/pattern.hpp"

namespace sim {

class ObservedSuspicions {
 public:
  // Throws BadInput if a pattern is wrong. REQUIRES: the numbers outlive this.
  ObservedSuspicions(const Scenario& scenario, const NodeNumbers& numbers);

  bool on_line(Member node, const std::string& line, core::Effects& out);  // true: it matches
  void on_crash(Member node);

  [[nodiscard]] const Pattern& pattern() const { return suspect_; }
  void add_notes(Notes& notes) const;

 private:
  const NodeNumbers& numbers_;
  Pattern suspect_, trust_;
  std::set<std::pair<Member, Member>> suspected_;  // by whom, and who
  std::string unknown_peer_;                       // the first that a line has named
};

}  // namespace sim
