// Linux reports a failed write-back once to each open file, at its next sync.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

void report_write_error(const Machine& machine, ino_t inode);
bool take_write_error(const Descriptor& file);

}  // namespace tools::program
