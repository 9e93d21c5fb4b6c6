// What a live run of built-in nodes does not play as the simulator does.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace sim {

constexpr std::string_view kLossAboveTcp =
    "`live` applies loss above TCP, to whole messages; for real packet loss, see scenarios/servers/lossy-leader.yaml";

// Phrases to follow "not tested: ", each once.
std::vector<std::string> unplayed_live(const Scenario& scenario);

// The scenario has faults, and a live run plays none of them. Those that only end others do not count.
bool plays_no_fault_live(const Scenario& scenario);

// Otherwise a simulated built-in node never has unsynced writes.
bool syncs_take_time(const Scenario& scenario);

}  // namespace sim
