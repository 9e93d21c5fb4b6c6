// Writes a scenario as a YAML file like those written by hand: only what differs from the defaults, one fault, event or
// link per line.
#pragma once

#include <string>

#include "sim/scenario/scenario.hpp"

namespace tools {

// Decoding it gives the same scenario, but for Fault::line. `comment`: lines for the head of the file.
std::string scenario_yaml(const sim::Scenario& scenario, const std::string& comment = {});

}  // namespace tools
