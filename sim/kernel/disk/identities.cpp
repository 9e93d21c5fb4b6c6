#include "sim/kernel/disk/identities.hpp"

#include <sys/stat.h>

#include "core/base/digest.hpp"
#include "sim/kernel/tracee/virtual_clock.hpp"

namespace tools::program {

FileIdentities::Identity FileIdentities::make(const std::string& path, core::Duration date) const {
  core::Hasher hasher;
  hasher.text(path.substr(path.starts_with(directory_) ? directory_.size() : path.rfind('/')));
  hasher.word(date == VirtualClock::kRealtimeStart ? 0 : made_);
  return {static_cast<std::uint32_t>(hasher.digest().low) | 1, date};
}

FileIdentities::Identity FileIdentities::of(const std::string& path) const {
  struct stat file {};
  lstat(path.c_str(), &file);
  return of(path, file.st_ino, file.st_mode);
}

// Nobody reports the creation of a socket, and it may have got the inode of a removed file.
FileIdentities::Identity FileIdentities::of(const std::string& path, ino_t inode, mode_t mode) const {
  const auto found = known_.find(inode);
  return found != known_.end() && !S_ISSOCK(mode) ? found->second : make(path, VirtualClock::kRealtimeStart);
}

void FileIdentities::set(const std::string& path, Identity identity) {
  struct stat file {};
  if (lstat(path.c_str(), &file) == 0) known_[file.st_ino] = identity;
}

}  // namespace tools::program
