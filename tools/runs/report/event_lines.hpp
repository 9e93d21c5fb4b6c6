// What a story tells of single events: the way of those that the scenario names, long waits in the causal buffer, and
// the first that is turned away or rejected.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tools/runs/report/story_line.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

class EventLines {
 public:
  // REQUIRES: both outlive it.
  EventLines(const sim::Scenario& scenario, const RecordText& text) : scenario_{scenario}, text_{text} {}

  // Uses submit, hold, release, deliver and reject records.
  std::optional<StoryLine> on(const core::Record& record);
  // The story will tell when the receiver delivers the events of this message after all.
  void on_fate(const core::Record& record);

 private:
  [[nodiscard]] std::string of_named(const core::Record& record, const std::string& name);
  [[nodiscard]] std::optional<StoryLine> of_rejected(const core::Record& record);
  [[nodiscard]] std::string of_other(const core::Record& record);

  struct Hold {
    core::Instant since;
    std::vector<core::EventId> awaited;
  };

  const sim::Scenario& scenario_;
  const RecordText& text_;
  std::set<std::pair<std::string, core::Member>> missed_;  // by name and receiver
  std::set<core::EventId> undecided_;                      // of the named events
  std::map<core::EventId, Hold> held_;                     // of the others
  bool told_refusal_ = false, told_rejection_ = false;
  core::Instant told_until_;  // the end of the last wait of another event that has a line
};

}  // namespace tools
