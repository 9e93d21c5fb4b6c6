// What events of the city say about places, for maps. Traces have it as the field "map" of `submit`.
#pragma once

#include <string>

#include "core/apps/city/geo_point.hpp"
#include "core/event/event.hpp"
#include "sim/base/text/json.hpp"

namespace tools {

// [latitude, longitude], in millionths of a degree.
Json position_json(core::GeoPoint at);

// {"ambulance" or "hospital": name, "position"}, {"crash", "car", "number", "position"}, or for a corridor {"crash",
// "stops": [[intersection from 1, approach from 0]]}. Null for all other events.
Json map_json(const core::Event& event);

// A payload of which map_json() says the same. Throws Json::Error if it has none of these forms.
std::string payload_with(const Json& map);

}  // namespace tools
