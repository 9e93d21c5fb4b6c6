// What follows from the Wait of a thread. REQUIRES: the thread of the call waits.
#pragma once

#include <string>

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// The call would return now. This may set Thread::answer.
bool wait_is_over(const Call& call);
// These write what the call leaves behind.
void on_wait_timeout(const Call& call);
void on_wait_signal(const Call& call);

std::string wait_text(const Call& call);  // "waits for input from pipe 3"

}  // namespace tools::program
