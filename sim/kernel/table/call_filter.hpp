// The kernel's filter for system calls (seccomp): which of them stop a thread for the host.
#pragma once

#include <linux/filter.h>

#include <span>

#include "sim/kernel/table/call_table.hpp"

namespace tools::program {

// Native calls do not stop a thread, nor does mapping private memory without code. In Scope::program, neither do
// lookups, writing to stderr, or mapping shared memory. `debugged`: writing to stderr does.
std::span<const sock_filter> make_call_filter(Scope scope, bool debugged);
// One more for a process that runs: lookups stop it too. It is short enough for any stack.
std::span<const sock_filter> make_added_filter();

}  // namespace tools::program
