// What a story tells of traffic lights: the first green, and the times in which all lamps of a node stay red.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "core/apps/city/plan.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

class LampLines {
 public:
  // REQUIRES: the scenario outlives it.
  explicit LampLines(const sim::Scenario& scenario) : scenario_{scenario} {}

  // Uses light records.
  void on(const core::Record& record);
  // Of a run that has ended then; in no order.
  [[nodiscard]] std::vector<StoryLine> lines(core::Instant end) const;

 private:
  struct Lamps {
    std::set<core::LampName> lit;  // green or yellow
    core::Instant red_since;
  };

  [[nodiscard]] bool stay_red(const Lamps& lamps, core::Instant now) const;
  [[nodiscard]] StoryLine red_line(core::Member node, const Lamps& lamps, const std::string& how_long) const;

  const sim::Scenario& scenario_;
  std::map<core::Member, Lamps> of_node_;  // from its first green on
  bool told_red_ = false;
  std::vector<StoryLine> lines_;
};

}  // namespace tools
