// Founds a group from a backup. `restore` leaves the file in a data directory, and the node does the rest at its first
// start, when its identity is known. The new group keeps the places of the old one, so that events keep their ids.
#pragma once

#include "net/backup/backup_format.hpp"

namespace net {

constexpr const char* kRestoreFile = "restore.backup";
constexpr const char* kRestoreScratch = "restore.tmp";

// A `restore` that was interrupted has left an entry of this name in its folder.
inline bool is_of_unfinished_restore(const std::string& name) {
  return name == kRestoreScratch || name.starts_with(std::string{kRestoreFile} + ".part");
}

// Makes `file.self` the only member of a group with a new id.
void found_restored_group(const Backup& backup, GroupFile& file);
// Its state: that of the backup, and one more entry, by which it is the only voter.
core::PersistentState restored_state(Backup backup, core::Member self, std::uint64_t incarnation);

}  // namespace net
