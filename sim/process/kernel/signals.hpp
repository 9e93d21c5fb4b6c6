// Which signals have been sent to a thread and not been taken yet.
#pragma once

#include <sys/types.h>

#include <cstdint>

#include "sim/process/kernel/threads.hpp"

namespace tools::program {

struct SignalState {
  std::uint64_t pending = 0;  // bit n - 1: signal n has been sent to the thread or its process
  std::uint64_t blocked = 0;
  std::uint64_t ignored = 0;  // a traced thread gets them all the same, but they interrupt nothing

  [[nodiscard]] std::uint64_t deliverable() const { return deliverable(blocked); }
  // While a call waits that blocks these instead.
  [[nodiscard]] std::uint64_t deliverable(std::uint64_t by_call) const { return pending & ~(by_call | ignored); }
};
SignalState read_signals(pid_t thread);

// The kernel gives a signal for a process to its first thread, unless that blocks it. But it passes over threads that
// a tracer has stopped, so the host has to name the thread. 0: leave it to the kernel.
pid_t preferred_thread(const Process& process, int signal);

}  // namespace tools::program
