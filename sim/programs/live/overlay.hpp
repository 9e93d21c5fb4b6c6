// Overlay mounts. Through one, a node reads a real directory, but can neither change it nor reach its Unix sockets. A
// read-only bind mount would not hide those.
#pragma once

#include <filesystem>

namespace tools::live {

struct OverlayLayers {
  std::filesystem::path lower, upper, work;
};

// Creates the directories that are missing. Returns errno; 0: it is mounted.
int mount_overlay(const std::filesystem::path& place, const OverlayLayers& layers);

// False if its file system is itself an overlay, as in Docker, or NFS. REQUIRES: the directory is empty.
bool can_hold_upper_layer(const std::filesystem::path& directory);

// A tmpfs on such a directory.
class MemoryDisk {
 public:
  explicit MemoryDisk(std::filesystem::path place);  // throws BadInput
  ~MemoryDisk();
  MemoryDisk(const MemoryDisk&) = delete;
  MemoryDisk& operator=(const MemoryDisk&) = delete;

 private:
  std::filesystem::path place_;
};

}  // namespace tools::live
