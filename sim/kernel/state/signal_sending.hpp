// Signals wait in the real kernel's queues. The host sends them, and shows who a program should take for the sender.
// Stopping and continuing are simulated.
#pragma once

#include <csignal>

#include "sim/kernel/state/machine.hpp"

namespace tools::program {

// `info`: as the receiver shall see it. `thread`: null for the process as a whole.
void send_signal(Machine& machine, Process& process, siginfo_t info, const Thread* thread = nullptr);
siginfo_t signal_from(const Machine& machine, const Process& sender, int signal, int code = SI_USER);
// What a program sees of a signal that the real kernel has delivered.
siginfo_t shown_signal(Machine& machine, siginfo_t real);

// It runs a script or a command line, whatever its name is.
bool is_shell(const Process& process);
// SIGTERM from process 1. A shell without a trap is passed over for its children, which its end would kill.
void terminate(Machine& machine, Process& process);

void stop_process(Machine& machine, Process& process, int signal);
// `status`: as waitpid() gives it.
siginfo_t child_signal(const Machine& machine, const Process& child, int status);

}  // namespace tools::program
