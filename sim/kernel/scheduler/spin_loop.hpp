// The watchdog stops a spinning thread anywhere, perhaps while it holds a lock.
#pragma once

#include <sys/types.h>

namespace tools::program {

// Steps it to a point of its loop that is the same in each run: the first instruction in the outermost function. That
// works for short loops. It never passes a system call.
void step_to_loop_head(pid_t thread);

}  // namespace tools::program
