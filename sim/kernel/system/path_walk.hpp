// Resolves a path name by name in a node's FileView, as the kernel would: no link or ".." leads out of the view.
#pragma once

#include "sim/kernel/system/file_view.hpp"

namespace tools::program {

struct PathUse {
  bool follows = true;  // a final link
  bool changes = false;
  bool of_name = false;  // the last name is created or removed
  bool creates = false;  // a missing file
};

struct FoundPath {
  long failed = 0;  // or -errno
  FileView::Entry entry{};
  std::string for_kernel{};  // "": the real kernel finds it by the program's own path
};

// `text` is not empty. It counts from the directory that `named` has.
FoundPath walk_path(const Call& call, Named named, const std::string& text, PathUse use);

inline std::string joined(const std::string& directory, std::string_view name) {
  return (directory == "/" ? "/" : directory + "/").append(name);
}
inline std::string parent_of(const std::string& path) {
  return path.substr(0, std::max<std::size_t>(path.rfind('/'), 1));
}

}  // namespace tools::program
