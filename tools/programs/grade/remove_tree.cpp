#include "tools/programs/grade/remove_tree.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

void make_removable(const fs::path& path) {
  std::error_code error;
  if (!fs::is_directory(fs::symlink_status(path, error))) return;
  fs::permissions(path, fs::perms::owner_all, fs::perm_options::add, error);
  for (fs::directory_iterator entry{path, error}, end; !error && entry != end; entry.increment(error))
    make_removable(entry->path());
}

}  // namespace

void remove_tree(const fs::path& path) {
  std::error_code error;
  fs::remove_all(path, error);
  if (!error) return;
  make_removable(path);
  fs::remove_all(path, error);
}

}  // namespace tools
