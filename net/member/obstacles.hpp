// What keeps a member from going on, in words for its operator. Each is empty if it does not apply.
#pragma once

#include <string>

#include "core/node/node.hpp"

namespace tools {

// Which events the group has lost, and what to do: see core/node/divergence.hpp.
std::string divergence_of(const core::Node& node);
// The voters for which it waits after the whole group has started again. `named` has their names.
std::string wait_for_voters(const core::Node& node, const core::Config& named);
// REQUIRES: it sees no quorum.
std::string lack_of_quorum(const core::Node& node, const core::Config& config);
// The other voters that cannot do their part, so that this member cannot be removed yet.
std::string obstacles_to_removal(const core::Node& node, const core::Config& named, core::Member self,
                                 core::Member leaver);

}  // namespace tools
