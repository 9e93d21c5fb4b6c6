#include "sim/kernel/disk/disk_image.hpp"

#include <sys/stat.h>
#include <sys/xattr.h>

#include <algorithm>

namespace tools::program {
namespace {

// The other name spaces belong to the real machine.
bool has_user_attribute(const std::filesystem::path& path) {
  std::string names(static_cast<std::size_t>(std::max(llistxattr(path.c_str(), nullptr, 0), 0L)), '\0');
  llistxattr(path.c_str(), names.data(), names.size());
  return names.find("user.") != std::string::npos;
}

bool is_plain_tree(const std::filesystem::path& path, off_t& bytes) {
  struct stat file {};
  if (lstat(path.c_str(), &file) != 0 || has_user_attribute(path)) return false;
  if (S_ISDIR(file.st_mode))
    return (file.st_mode & S_IRWXU) == S_IRWXU &&
           std::ranges::all_of(std::filesystem::directory_iterator{path},
                               [&](const auto& entry) { return is_plain_tree(entry, bytes); });
  bytes += file.st_size;
  return (S_ISREG(file.st_mode) || S_ISLNK(file.st_mode)) && file.st_nlink == 1 && (file.st_mode & S_IRUSR) != 0;
}

}  // namespace

bool DiskImage::can_be_copied() const {
  constexpr off_t kMostBytes = 256 << 20;
  off_t bytes = 0;
  return is_plain_tree(directory, bytes) && is_plain_tree(copies.root(), bytes) && bytes <= kMostBytes;
}

}  // namespace tools::program
