// The mappings of a process, from /proc/PID/maps.
#pragma once

#include <string>
#include <vector>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

struct Mapping {
  Address begin = 0, end = 0, offset = 0;
  std::string rights, device, inode, path;
};

std::vector<Mapping> read_mappings(pid_t thread);

// Where a stopped thread is: "libc.so.6+0x8a2f0".
std::string code_place(pid_t thread);

}  // namespace tools::program
