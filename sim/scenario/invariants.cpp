#include "sim/scenario/invariants.hpp"

#include "sim/scenario/faults.hpp"

namespace sim {

bool has_dispatch(const Scenario& scenario) {
  return scenario.group.apps.of<core::CityPlan>().dispatch.on;
}

bool has_lights(const Scenario& scenario) {
  return scenario.group.apps.of<core::CityPlan>().lights.intersections > 0;
}

bool has_key_value(const Scenario& scenario) {
  return scenario.group.apps.of<core::KeyValuePlan>().on;
}

bool has_liar(const Scenario& scenario) {
  return any_fault(scenario, effect::kLie);
}

bool may_change_voters(const Scenario& scenario) {
  return !scenario.membership.empty() || any_fault(scenario, effect::kRemove);
}

}  // namespace sim
