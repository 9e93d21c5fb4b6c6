// /proc/self and /proc/PID, from the node's own table of processes.
#pragma once

#include "sim/kernel/system/fixed_files.hpp"

namespace tools::program {

// No value: there is no such file, or it is of no process.
std::optional<GeneratedFile> process_file(const Call& call, const std::string& path);

}  // namespace tools::program
