// The stdin, stdout and stderr of a server: a terminal without echo, so that libraries write line by line and prompt.
// Its settings are kept, but change nothing.
#pragma once

#include "sim/kernel/files/plain_files.hpp"

namespace tools::program {

std::shared_ptr<File> make_terminal(Program& program);

// Of ioctl(), as isatty() makes it.
bool reads_terminal_settings(unsigned request);

}  // namespace tools::program
