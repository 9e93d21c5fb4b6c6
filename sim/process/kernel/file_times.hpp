// The times of the files in a program's folder. The kernel gives a changed file the real time. Before the program can
// look, the host replaces that by the program's own date; so the times also survive a restart.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "core/base/time.hpp"

namespace tools::program {

class FileTimes {
 public:
  explicit FileTimes(const std::filesystem::path& folder);

  // `path` is whole, and has no "." or "..".
  [[nodiscard]] bool covers(const std::string& path) const;
  // A call that is about to be made may change this file. `date`: since 1970.
  void note(const std::string& path, core::Duration date);
  [[nodiscard]] bool any_noted() const { return !noted_.empty(); }
  // The noted calls have been made.
  void apply();

  // The kernel has set this time, not the host or the program.
  [[nodiscard]] static bool is_real(std::int64_t seconds);

 private:
  std::string folder_;
  std::map<std::string, core::Duration> noted_;  // by path
};

}  // namespace tools::program
