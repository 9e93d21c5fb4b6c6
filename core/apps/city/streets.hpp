// The route of an ambulance through the grid of streets.
#pragma once

#include <vector>

#include "core/apps/city/plan.hpp"

namespace core {

// The lamps that it passes, in order: first east or west along the street nearest to `from`, then north or south along
// the street nearest to `to`. An ambulance that drives east arrives at the western approach.
std::vector<LampName> stops_between(const LightsPlan& plan, GeoPoint from, GeoPoint to);

}  // namespace core
