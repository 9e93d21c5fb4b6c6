// Which signals have been sent to a thread and not been taken yet.
#pragma once

#include <sys/types.h>

#include <cstdint>

#include "sim/kernel/state/threads.hpp"

namespace tools::program {

// Sets of signals have bit n - 1 for signal n. REQUIRES: the thread is stopped.
std::uint64_t pending_signals(pid_t thread);  // for it or its process
std::uint64_t blocked_signals(pid_t thread);
std::uint64_t caught_signals(pid_t thread);
void block_signals(pid_t thread, std::uint64_t blocked);
// One would interrupt a call; by default, one with the thread's own mask. A traced thread also gets the signals that it
// ignores, but they do not count.
bool has_deliverable_signal(pid_t thread, std::optional<std::uint64_t> blocked = std::nullopt);

enum class Disposition : std::uint8_t { ignores, catches, stops, ends };
Disposition disposition_of(pid_t thread, int signal);

// The kernel gives a signal for a process to its first thread, unless that blocks it. But it passes over threads that
// a tracer has stopped, so the host has to name the thread. 0: leave it to the kernel.
pid_t preferred_thread(const Process& process, int signal);

}  // namespace tools::program
