// The keys of servers in the JSON form of a scenario.
#pragma once

#include "sim/base/text/json.hpp"
#include "sim/scenario/json/key_writer.hpp"
#include "sim/scenario/servers.hpp"

namespace tools {

// What all nodes have in common stands once, the rest with each node. REQUIRES: `scenario` has `nodes`.
void add_servers_json(const sim::Servers& servers, const KeyWriter& write, Json& scenario);

}  // namespace tools
