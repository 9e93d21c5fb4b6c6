#include "sim/judge/deadlines/lights.hpp"

#include <algorithm>

#include "core/apps/city/names.hpp"

namespace sim {

using core::Colour;
using core::Instant;
using core::LampName;

LightsChecker::LightsChecker(const GroupFacts& sources, const Fitness& fitness, const LivenessChecker& liveness,
                             Findings& findings)
    : scenario_{&sources.scenario},
      plan_{&sources.scenario.group.apps.of<core::CityPlan>().lights},
      electorate_{&sources.electorate},
      connectivity_{&sources.connectivity},
      liveness_{&liveness},
      fitness_{&fitness},
      findings_{&findings},
      shown_(std::size_t{plan_->intersections} * plan_->approaches) {}

LightsChecker::Shown* LightsChecker::find(LampName lamp) {
  const bool there = lamp.intersection < plan_->intersections && lamp.approach < plan_->approaches;
  return there ? &shown_[std::size_t{lamp.intersection} * plan_->approaches + lamp.approach] : nullptr;
}

void LightsChecker::on(const core::Record& record) {
  if (record.more == nullptr) return;
  const auto fact = core::fact_in<core::LightFact>(*record.more);
  Shown* const shown = find(fact.lamp);
  if (shown == nullptr) return;
  check_change(fact.lamp, *shown, fact.colour, record.at);
  if (fact.colour == Colour::green) {
    on_green(fact.lamp, record.at);
    check_wait(fact.lamp, *shown, record.at);
    shown->ever_green = true;
    shown->green_since = record.at;
  }
  shown->colour = fact.colour;
  shown->since = record.at;
}

void LightsChecker::check_change(LampName lamp, const Shown& shown, Colour next, Instant at) {
  findings_->exercised(Invariant::yellow_time);
  const Colour before = next == Colour::green ? Colour::red : next == Colour::red ? Colour::yellow : Colour::green;
  if (shown.colour != before)
    return findings_->violated(Invariant::yellow_time, at, [&] {
      return name_of(lamp) + " turned " + std::string{core::name_of(next)} + " from " +
             std::string{core::name_of(shown.colour)} + " at " + in_seconds(at);
    });
  if (next != Colour::red || at - shown.since >= shortened(plan_->yellow)) return;
  findings_->violated(Invariant::yellow_time, at, [&] {
    return name_of(lamp) + " was YELLOW from " + in_seconds(shown.since) + " to " + in_seconds(at) +
           " only; the plan says " + in_seconds(plan_->yellow);
  });
}

void LightsChecker::on_green(LampName lamp, Instant at) {
  findings_->exercised(Invariant::no_conflicting_green);
  for (LampName other{lamp.intersection, 0}; other.approach < plan_->approaches; ++other.approach)
    if (plan_->conflict(lamp.approach, other.approach)) check_conflict(lamp, other, *find(other), at);
}

void LightsChecker::check_conflict(LampName lamp, LampName other, const Shown& shown, Instant at) {
  const auto turned = [&] { return name_of(lamp) + " turned GREEN at " + in_seconds(at) + ", though "; };
  if (shown.colour == Colour::green)
    return findings_->violated(Invariant::no_conflicting_green, at, [&] {
      return turned() + name_of(other) + " is GREEN since " + in_seconds(shown.since);
    });
  const bool cleared = shown.colour == Colour::red && at - shown.since >= shortened(plan_->all_red);
  if (cleared || !shown.ever_green) return;
  findings_->violated(Invariant::yellow_time, at, [&] {
    return turned() + name_of(other) + " is " + std::string{core::name_of(shown.colour)} + " only since " +
           in_seconds(shown.since) + "; all lights are to be RED for " + in_seconds(plan_->all_red);
  });
}

void LightsChecker::end_period(Instant at) {
  for (LampName lamp; lamp.intersection < plan_->intersections; ++lamp.intersection)
    for (lamp.approach = 0; lamp.approach < plan_->approaches; ++lamp.approach) check_wait(lamp, *find(lamp), at);
}

// The lamp has not been green since `shown.green_since`. Only the time in the settled period counts.
void LightsChecker::check_wait(LampName lamp, const Shown& shown, Instant until) {
  if (!liveness_->all_settled(until) || electorate_->halted()) return;
  const Duration two_cycles = (plan_->green + plan_->yellow + plan_->all_red) * plan_->approaches * 2;
  const Instant settled = std::max(liveness_->settled_from(), components_since_);
  if (until - settled <= two_cycles) return;
  const core::Member keeper = plan_->keeper_of(lamp, scenario_->group.size());
  if (!in_majority_component(keeper)) return findings_->skipped(Invariant::no_starvation, Exemption::no_quorum);
  if (!is_quick_enough(keeper)) return findings_->skipped(Invariant::no_starvation, Exemption::slow_node);
  findings_->exercised(Invariant::no_starvation);
  const Instant since = shown.ever_green ? std::max(settled, shown.green_since) : settled;
  if (until - since <= two_cycles) return;
  findings_->violated(Invariant::no_starvation, until, [&] {
    return name_of(lamp) + " did not turn GREEN from " + in_seconds(since) + " to " + in_seconds(until) +
           ", though things were settled and its node could reach a quorum; two cycles take " + in_seconds(two_cycles);
  });
}

// The lease of a green begins when the lamp is ready. Enough of it must be left when that and the green itself, two
// events one after the other, have passed the disk of the node.
bool LightsChecker::is_quick_enough(core::Member keeper) const {
  return fitness_->writing_time(keeper) * 2 < plan_->min_green;
}

bool LightsChecker::in_majority_component(core::Member keeper) const {
  return std::ranges::any_of(connectivity_->components(), [&](const Component& component) {
    return component.majority && component.members.has(keeper);
  });
}

Duration LightsChecker::shortened(Duration span) const {
  return span - (span / 1'000'000 + Duration{1}) * scenario_->group.timing.clock_drift_max_ppm;
}

std::string LightsChecker::name_of(LampName lamp) const {
  return "approach " + core::name_of_approach(*plan_, lamp.approach) + " of intersection " +
         std::to_string(lamp.intersection + 1);
}

}  // namespace sim
