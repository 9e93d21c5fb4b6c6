// What the suites of programs and servers share.
#pragma once

#include <sys/resource.h>

#include <filesystem>
#include <string>

#include "tools/bench/suites/measure.hpp"

namespace bench {

inline double cpu_seconds_with_children() {
  rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  return cpu_seconds() + static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         1e-6 * static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec);
}

// A file below scenarios/, in the checkout or installed beside the program; empty if it is missing.
inline std::filesystem::path shipped_file(const std::string& name) {
  namespace fs = std::filesystem;
  std::error_code missing;
  for (const char* place : {"../../scenarios", "../share/bellwether/scenarios"})
    if (fs::path file = fs::read_symlink("/proc/self/exe", missing).parent_path() / place / name;
        fs::exists(file, missing))
      return file;
  return {};
}

}  // namespace bench
