// The sentences of a story about the times in which no client was served, and about what ended each.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"
#include "tools/runs/figures/stalls.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

class StallLines {
 public:
  // REQUIRES: the scenario outlives it.
  explicit StallLines(const sim::Scenario& scenario) : scenario_{scenario}, catching_up_(scenario.group.size()) {}

  void on(const core::Record& record);
  // It stands at the end of the stall. REQUIRES: all records up to there have come.
  [[nodiscard]] StoryLine line_of(const Stall& stall) const;

 private:
  // Something that can end a stall.
  struct Relief {
    core::Instant from, at;  // these differ only if a node has caught up
    std::string text;
    bool is_catching_up = false;
  };

  void on_delivery(const core::Record& record);
  void add(core::Instant at, std::string text) { reliefs_.push_back({at, at, std::move(text)}); }
  [[nodiscard]] std::string end_of(const Stall& stall) const;

  const sim::Scenario& scenario_;
  std::vector<Relief> reliefs_;
  std::vector<std::size_t> catching_up_;  // by node: its last such relief, counted from 1
  // The highest number that any node has delivered: by now, when the present second began, and a second before that.
  core::Seq delivered_ = 0, recent_ = 0, old_ = 0;
  core::Instant second_began_;
};

}  // namespace tools
