// The limit on open files. It is low by default, and a process may raise it.
#pragma once

#include <sys/resource.h>

namespace tools {

// Raises it as far as it goes. Returns the limits with which this process was started.
inline const rlimit& allow_many_files() {
  static const rlimit given = [] {
    rlimit files{RLIM_INFINITY, RLIM_INFINITY};
    getrlimit(RLIMIT_NOFILE, &files);
    const rlimit raised{files.rlim_max, files.rlim_max};
    setrlimit(RLIMIT_NOFILE, &raised);
    return files;
  }();
  return given;
}

}  // namespace tools
