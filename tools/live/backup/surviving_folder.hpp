// Makes a backup from the data directory of a member that does not run, and changes nothing there.
#pragma once

#include <filesystem>

#include "tools/live/backup/backup_copy.hpp"

namespace tools {

// While it exists, no node starts with the folder.
class FolderLock {
 public:
  // Throws BadInput if a node runs with it.
  explicit FolderLock(const std::filesystem::path& folder);

 private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
};

// The backup has the member's whole log: it cannot know which of the last entries were acknowledged elsewhere.
// `scratch`: a new folder, for a copy of the store. Throws BadInput, and net::BadBackup if the folder has no state.
void copy_surviving_folder(const std::filesystem::path& folder, const std::filesystem::path& scratch, BackupCopy& copy);

}  // namespace tools
