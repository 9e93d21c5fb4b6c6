// Which nodes are neighbours, as the `topology` message of the broadcast workload says.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text/json.hpp"

namespace tools {

// {"n0": ["n1", "n2"], ...}. REQUIRES: `topology` is one of sim::format::kTopologies.
[[nodiscard]] Json neighbours(std::string_view topology, const std::vector<std::string>& node_names);

}  // namespace tools
