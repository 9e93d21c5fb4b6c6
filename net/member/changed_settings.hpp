// Settings that cannot change once a node has a snapshot, since they decide what the state of the applications consists
// of.
#pragma once

#include <filesystem>

#include "core/group/config.hpp"
#include "core/order/snapshot.hpp"

namespace tools {

// Throws BadInput, which names the setting, unless a node with this config can start from the snapshot in this folder.
void refuse_changed_settings(const std::filesystem::path& folder, const core::Config& config,
                             const core::Snapshot& snapshot);

}  // namespace tools
