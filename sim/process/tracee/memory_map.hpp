// The mappings of a process, from /proc/PID/maps.
#pragma once

#include <string>
#include <vector>

#include "sim/process/tracee/tracee.hpp"

namespace tools::program {

struct Mapping {
  Address begin = 0, end = 0, offset = 0;
  std::string rights, device, inode, path;
};

std::vector<Mapping> read_mappings(pid_t thread);

}  // namespace tools::program
