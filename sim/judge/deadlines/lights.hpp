// Checks the traffic lights by true time and by what the lamps show: `no_conflicting_green`, `yellow_time` and
// `no_starvation`. All lamps are red when the run begins.
#pragma once

#include <vector>

#include "core/apps/city/facts.hpp"
#include "sim/judge/deadlines/liveness.hpp"
#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

// REQUIRES: everything given outlives it.
class LightsChecker {
 public:
  LightsChecker(const GroupFacts& sources, const Fitness& fitness, const LivenessChecker& liveness, Findings& findings);

  void on(const core::Record& record);  // a `light`
  // A disturbance comes, or the run ends: checks whether a lamp has waited too long for green.
  void end_period(core::Instant at);
  // A component may have become a majority without a disturbance.
  void components_changed(core::Instant at) { components_since_ = at; }

 private:
  struct Shown {
    core::Colour colour = core::Colour::red;
    core::Instant since;
    bool ever_green = false;
    core::Instant green_since;  // the last time that it turned green
  };

  [[nodiscard]] Shown* find(core::LampName lamp);
  void on_green(core::LampName lamp, core::Instant at);
  void check_change(core::LampName lamp, const Shown& shown, core::Colour next, core::Instant at);
  void check_conflict(core::LampName lamp, core::LampName other, const Shown& shown, core::Instant at);
  void check_wait(core::LampName lamp, const Shown& shown, core::Instant until);
  [[nodiscard]] bool in_majority_component(core::Member keeper) const;
  [[nodiscard]] bool is_quick_enough(core::Member keeper) const;
  // The shortest true time in which the fastest allowed clock can measure this span.
  [[nodiscard]] Duration shortened(Duration span) const;
  [[nodiscard]] std::string name_of(core::LampName lamp) const;

  const Scenario* scenario_;
  const core::LightsPlan* plan_;
  const Electorate* electorate_;
  const Connectivity* connectivity_;
  const LivenessChecker* liveness_;
  const Fitness* fitness_;
  Findings* findings_;
  std::vector<Shown> shown_;        // by intersection, then approach
  core::Instant components_since_;  // the last time that the components changed
};

}  // namespace sim
