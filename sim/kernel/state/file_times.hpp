// The times of the files in a program's folder. The kernel gives a changed file the real time. Before the program can
// look, the host replaces that by the program's own date; so the times also survive a restart.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "core/base/time.hpp"
#include "sim/kernel/state/inotify_queue.hpp"

namespace tools::program {

// Both are whole, and have no "." or "..".
inline bool is_within(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) && (path.size() == directory.size() || path[directory.size()] == '/');
}

class FileTimes {
 public:
  // `other`: a second one, without links in its path; "": there is none.
  explicit FileTimes(const std::filesystem::path& folder, std::string other = "");

  // `path` is whole, and has no "." or "..".
  [[nodiscard]] bool covers(const std::string& path) const;
  // A call that is about to be made may change this file. `date`: since 1970.
  void note(const std::string& path, core::Duration date);
  [[nodiscard]] bool any_noted() const { return !noted_.empty(); }
  // The noted calls have been made.
  void apply();

  // The kernel has set this time, not the host or the program.
  [[nodiscard]] bool is_real(std::int64_t seconds, std::int64_t nanoseconds) const;
  void keep(const timespec& time);  // the program sets this one
  void continue_from(const FileTimes& other) { kept_ = other.kept_; }

  [[nodiscard]] Watchers& watchers() { return watchers_; }

 private:
  std::string folder_, other_;
  std::map<std::string, core::Duration> noted_;           // by path
  std::set<std::pair<std::int64_t, std::int64_t>> kept_;  // virtual times that lie near the real date
  Watchers watchers_;
};

}  // namespace tools::program
