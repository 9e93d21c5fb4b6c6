#include "sim/run/world/traffic.hpp"

#include "core/apps/city/events.hpp"
#include "core/apps/city/lights.hpp"
#include "core/base/rng.hpp"

namespace sim {
namespace {

constexpr std::uint32_t kMostCars = 20;  // in one report

}  // namespace

void Traffic::schedule() {
  if (!scenario_.lights || scenario_.lights->cars_every == Duration{}) return;
  timeline_.push({timeline_.now() + scenario_.lights->cars_every, Due::Kind::traffic, 0});
}

// If the node is down or paused, the report is lost.
void Traffic::on_due() {
  schedule();
  const core::LightsPlan& plan = scenario_.group.apps.of<core::CityPlan>().lights;
  auto rng = core::Rng::stream(seed_, core::Purpose::lamp, {reports_++});
  const core::LightsDemand demand{.lamp = {static_cast<std::uint32_t>(rng.below(plan.intersections)),
                                           static_cast<std::uint32_t>(rng.below(plan.approaches))},
                                  .cars = 1 + static_cast<std::uint32_t>(rng.below(kMostCars))};
  const Member keeper = plan.keeper_of(demand.lamp, scenario_.group.size());
  if (machines_.state(keeper) == ProcessState::up)
    machines_.submit(keeper, traffic_load(scenario_), core::event_of(demand));
}

}  // namespace sim
