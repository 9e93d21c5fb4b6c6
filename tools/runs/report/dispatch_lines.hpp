// What a story tells of emergency dispatch: the way of the first crash, the first that waits for an ambulance or a bed,
// those that are released, and the clients that are switched off.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/apps/city/facts.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/runs/report/story_line.hpp"

namespace tools {

class DispatchLines {
 public:
  // Uses deliver and dispatch records. A step is told for the first node that applies it.
  std::optional<StoryLine> on(const core::Record& record);

 private:
  enum class Wait : std::uint8_t { for_ambulance, for_bed, after_release };

  struct Waiting {
    Wait why;
    core::Instant since;
    bool is_key;
  };

  [[nodiscard]] std::optional<StoryLine> on_step(const core::Record& record, const core::DispatchFact& fact);
  [[nodiscard]] std::optional<StoryLine> end_wait(const core::Record& record, const core::DispatchFact& fact);
  [[nodiscard]] std::optional<StoryLine> begin_wait(const core::Record& record, const core::DispatchFact& fact,
                                                    Wait why);

  core::Seq delivered_ = 0;  // by any node
  bool is_news_ = false;     // the last delivery was the first of its number
  bool told_corridor_ = false;
  std::string first_crash_;
  std::map<std::string, Waiting> waiting_;  // by crash
  std::map<Wait, std::size_t> waits_;       // how many have begun
};

// For the items of `away`, which have no records.
std::vector<StoryLine> away_lines(const sim::Scenario& scenario, core::Instant end);

}  // namespace tools
