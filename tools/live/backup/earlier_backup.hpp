// A file that `backup` is about to replace may be all that is left of another group.
#pragma once

#include <string>

#include "net/discovery/peer.hpp"

namespace tools {

// If the file is a backup of another founding than this one, it is renamed, and stderr says so. Throws BadInput.
void keep_backup_of_other_group(const std::string& file, const net::BootstrapConfig& charter);

}  // namespace tools
