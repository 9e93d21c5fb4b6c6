// A robust mutex whose owner ends is marked, so that the next one can repair it. The real kernel does not do that here,
// since the mutex holds a virtual thread id.
#pragma once

#include "sim/kernel/state/threads.hpp"

namespace tools::program {

// To be called just before the end. ThreadTable::wake_joining() then wakes those who wait.
void release_robust_futexes(const Thread& thread);
void release_robust_futexes(const ThreadTable& threads, const Process& process);

}  // namespace tools::program
