// The settings that all members must share, as text: so two members can find out what differs.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/group/config.hpp"

namespace core {

Settings settings_of(const Config& config);
std::string in_whole_units(Duration span);      // "1500us": in the coarsest unit that needs no fraction
// Fills in Config::digest. To be called once when the rest is complete.
void seal(Config& config);
// "timing.heartbeat_interval is 500ms here and 2s there"; empty if nothing differs.
std::string difference(const Settings& here, const Settings& there);

}  // namespace core
