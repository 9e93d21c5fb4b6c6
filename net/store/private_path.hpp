// Files and folders with users' data are their owner's alone, whatever the umask is.
#pragma once

#include <filesystem>

namespace net {

// Does nothing if it is missing, or another user's.
inline void make_private(const std::filesystem::path& path) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  fs::permissions(path, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove, ignored);
}

}  // namespace net
