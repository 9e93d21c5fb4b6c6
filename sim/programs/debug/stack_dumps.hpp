// Gets the stacks of a process printed: by its own runtime, or by a debugger.
#pragma once

#include "sim/kernel/state/calls.hpp"
#include "sim/programs/debug/stacks.hpp"

namespace tools::program {

Runtime runtime_of(const Process& process);

// Sends the signal on which the runtime prints its stacks, and runs only this process until it has. Afterwards the
// simulation cannot go on. `held`: a thread that must not make its present call; null: none.
std::string dump_by_runtime(Machine& machine, const Debugger::Step& step, Process& process, const Thread* held);

// What no signal gets printed: the JavaScript of this thread, or the suspended tasks of asyncio. See FunctionCalls.
std::string dump_by_function(Runtime runtime, pid_t thread, Address stack);

// By gdb, or else by eu-stack; if neither can, a line that says why. REQUIRES: it is detached.
std::string dump_by_debugger(const Process& process);

}  // namespace tools::program
