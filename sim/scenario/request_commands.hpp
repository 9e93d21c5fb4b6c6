// `program` as a map: a command line for each type of request, in place of an adapter.
#pragma once

#include "sim/scenario/reader.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {

NamedTexts decode_request_commands(const yaml::Node& map, const std::string& test, Problems& problems);

// Its adapter is such a map, without a command for `cas`.
bool lacks_cas(const Scenario& scenario);

}  // namespace sim
