#include "sim/kernel/system/path_walk.hpp"

#include <climits>

namespace tools::program {
namespace {

class PathWalk {
 public:
  PathWalk(const Call& call, std::string text, PathUse use) : call_{call}, use_{use}, rest_{std::move(text)} {}

  FoundPath from(const std::string& real_start) {
    if (!real_start.starts_with('/')) return {real_start.empty() ? -EBADF : -ENOTDIR};
    go_to(view_.shown(real_start), real_start);
    // In a removed directory, nothing can be found or made.
    if (entry_.mode == 0) return {rest_.find("..") == std::string::npos && !view_.is_shared(real_start) ? 0 : -ENOENT};
    while (has_names())
      if (const long failed = take_name(); failed != 0) return {failed};
    if (const long failed = finish(); failed != 0) return {failed};
    return {0, entry_, moved_ ? entry_.real + ending_ : ""};
  }

 private:
  static constexpr int kMostLinks = 40;

  [[nodiscard]] bool has_names() const { return rest_.find_first_not_of('/') != std::string::npos; }
  // Root would pass these checks of the real kernel, and a server is never root.
  [[nodiscard]] bool permits(mode_t right) const {
    return (entry_.mode & right) != 0 || !view_.is_own(entry_.real) || !call_.machine.is_server();
  }

  // `by_kernel`: where the real kernel would be now.
  void go_to(std::string shown, const std::string& by_kernel) {
    shown_ = std::move(shown);
    entry_ = view_.find(call_, shown_);
    moved_ = moved_ || entry_.real != by_kernel;
  }

  long take_name() {
    if (!S_ISDIR(entry_.mode)) return entry_.mode == 0 ? -ENOENT : -ENOTDIR;
    if (!permits(S_IXUSR)) return -EACCES;
    parent_permits_ = permits(S_IWUSR);
    rest_.erase(0, rest_.find_first_not_of('/'));
    const std::string name = rest_.substr(0, rest_.find('/'));
    rest_.erase(0, name.size());
    if (name.size() > NAME_MAX) return -ENAMETOOLONG;
    if (name == "..") go_to(parent_of(shown_), parent_of(entry_.real));
    ending_ = "/.";
    if (name == "." || name == "..") return 0;
    ending_ = rest_.substr(0, 1);
    go_to(joined(shown_, name), joined(entry_.real, name));
    const bool follows_last = rest_.empty() ? use_.follows : !use_.of_name && !use_.creates;
    return S_ISLNK(entry_.mode) && (has_names() || follows_last) ? follow() : 0;
  }

  long follow() {
    if (++links_ > kMostLinks) return -ELOOP;
    if (!entry_.nameless.empty()) {
      entry_ = {entry_.nameless, S_IFREG | ACCESSPERMS};
      return 0;
    }
    rest_.insert(0, entry_.text);
    if (rest_.starts_with('/'))
      go_to("/", "/");
    else
      go_to(parent_of(shown_), parent_of(entry_.real));
    return 0;
  }

  long finish() {
    const bool exists = entry_.mode != 0;
    if (!use_.of_name && !use_.creates) {
      if (!exists) return -ENOENT;
      if (!ending_.empty() && !S_ISDIR(entry_.mode)) return -ENOTDIR;
    }
    view_.use(call_, shown_, entry_);
    if (!use_.changes) return 0;
    const std::string before = entry_.real;
    if (const long failed = view_.make_private(call_, shown_, entry_); failed != 0) return failed;
    moved_ = moved_ || entry_.real != before;
    return (use_.of_name || !exists) && !parent_permits_ ? -EACCES : 0;
  }

  const Call& call_;
  FileView& view_ = *call_.layers().view;
  PathUse use_;
  std::string rest_, shown_, ending_;
  FileView::Entry entry_;
  int links_ = 0;
  bool moved_ = false, parent_permits_ = true;
};

}  // namespace

FoundPath walk_path(const Call& call, Named named, const std::string& text, PathUse use) {
  if (text.size() >= PATH_MAX) return {-ENAMETOOLONG};
  return PathWalk{call, text, use}.from(text.starts_with('/') ? "/" : start_of(call, named));
}

}  // namespace tools::program
