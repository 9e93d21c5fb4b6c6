// The state of traffic lights and emergency dispatch as JSON, for the live page.
#pragma once

#include <string_view>
#include <vector>

#include "core/apps/city/city.hpp"
#include "core/group/config.hpp"
#include "net/wire/json_value.hpp"

namespace tools {

// null for "".
net::Json or_null(const std::string& text);

// Crossings with their lamps, ambulances, hospitals and open crashes, after the events that a node has delivered. At
// most kMostListed of each are listed, oldest crashes first; the counts include all. `lamps`: from the status of the
// members to which they are connected; the colour of other lamps is null.
constexpr std::size_t kMostListed = 200;
net::Json city_json(const core::Config& config, const core::CityState& city, const net::Json& lamps);

}  // namespace tools
