// Loops without a system call. The watchdog stops such a thread anywhere, perhaps while it holds a lock.
#pragma once

#include <sys/types.h>

#include <optional>

#include "sim/kernel/state/wait.hpp"

namespace tools::program {

// Steps it to a point of its loop that is the same in each run: the first instruction in the outermost function. That
// works for short loops. It never passes a system call.
void step_to_loop_head(pid_t thread);

// If all turns of its loop are alike, only another thread can end it. The thread is then left at a point that does not
// depend on when it was stopped.
std::optional<IdleWait> find_idle_loop(pid_t thread);

// Steps it through one turn. False: this turn differs, and it has stopped there.
bool still_idles(pid_t thread, const IdleWait& loop);

}  // namespace tools::program
