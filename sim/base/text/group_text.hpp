// Nodes and the links between them as text.
#pragma once

#include <string>
#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"

namespace tools {

// "n1, n2 and n3"; of more than six the first four: "n1, n2, n3, n4 and 97 more".
std::string list_text(const std::vector<std::string>& items);

std::string members_text(const std::vector<core::Member>& members, const core::Config& group);

// The sides of a partition, "n1 n2 | n3 n4 n5". Where closed links make no clean partition, the links themselves:
// "n1 → n3, n2 ↔ n4 are closed". None closed: "all links are open". REQUIRES: `closed` is ascending, as in records.
std::string links_text(const std::vector<core::Link>& closed, const core::Config& group);

}  // namespace tools
