#include "sim/programs/computer/log_files.hpp"

#include <glob.h>

#include <algorithm>

#include "sim/kernel/system/fixed_files.hpp"

namespace tools::program {
namespace {

std::string glob_for(NodeDirectory& directory, const std::string& pattern) {
  const std::string shown = (std::filesystem::path{kNodeDirectory} / pattern).lexically_normal();
  const bool inside = is_within(shown, kNodeDirectory);
  std::string real;
  for (const char one : inside ? directory.path() : std::string{directory.copies().root()}) {
    if (std::string_view{"*?[\\"}.find(one) != std::string_view::npos) real += '\\';
    real += one;
  }
  return real + shown.substr(inside ? kNodeDirectory.size() : 0);
}

std::vector<std::string> paths_like(const std::string& pattern) {
  glob_t found{};
  glob(pattern.c_str(), 0, nullptr, &found);
  std::vector<std::string> paths(found.gl_pathv, found.gl_pathv + found.gl_pathc);
  globfree(&found);
  return paths;
}

}  // namespace

LogFiles::LogFiles(NodeDirectory& directory, const std::vector<std::string>& patterns) {
  for (const std::string& pattern : patterns) patterns_.push_back({glob_for(directory, pattern)});
  open_new();
  for (Followed& one : files_) one.offset = one.file.size();
}

void LogFiles::open_new() {
  for (Glob& pattern : patterns_)
    for (const std::string& path : paths_like(pattern.real)) {
      struct stat about {};
      if (lstat(path.c_str(), &about) != 0 || !S_ISREG(about.st_mode)) continue;
      pattern.matched = true;
      if (std::ranges::count(files_, about.st_ino, &Followed::inode) == 0)
        files_.push_back({RealFile{path}, about.st_ino});
    }
}

void LogFiles::Followed::read() {
  constexpr off_t kPiece = 256 << 10;
  const off_t end = file.size();
  for (; offset < end && !lines.too_much(); offset += kPiece)
    lines.add(file.read({offset, std::min(offset + kPiece, end)}));
  offset = end;
}

void LogFiles::before_truncation(const std::string& real, off_t size) {
  struct stat about {};
  if (patterns_.empty() || size < 0 || stat(real.c_str(), &about) != 0) return;
  open_new();
  const auto followed = std::ranges::find(files_, about.st_ino, &Followed::inode);
  if (followed == files_.end()) return;
  followed->read();
  followed->offset = std::min(followed->offset, size);
}

void LogFiles::take_lines(const std::function<void(const std::vector<std::string>&)>& use) {
  open_new();
  for (Followed& one : files_) {
    one.read();
    use(one.lines.too_long() ? one.lines.take_rest() : one.lines.take());
  }
  files_.remove_if([](const Followed& one) { return one.file.status().st_nlink == 0; });
}

}  // namespace tools::program
