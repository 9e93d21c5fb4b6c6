// The kernel's filter for system calls (seccomp): which of them stop a thread for the host.
#pragma once

#include <linux/filter.h>

#include <vector>

namespace tools::program {

// Writing to stderr does not stop a thread, nor does mapping memory without code, or opening a file to read it.
// With `for_layers`, writing to stderr does, and so does mapping shared memory.
std::vector<sock_filter> make_call_filter(const std::vector<long>& stop_at, bool for_layers);
// One more for a process that runs. It is short enough for any stack. REQUIRES: few calls.
std::vector<sock_filter> make_added_filter(const std::vector<long>& stop_at);

}  // namespace tools::program
