#include "sim/kernel/scheduler/spin_loop.hpp"

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>

#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

constexpr int kLongestLoop = 1'000;  // instructions

// Outer functions come first.
std::pair<Address, Address> point_of(pid_t thread) {
  const Registers registers = read_registers(thread);
  return {~registers.rsp, registers.rip};
}

// False: it is at a system call, or at a fault, which will come again.
bool single_step(pid_t thread, Address at) {
  constexpr std::uint16_t kSystemCall = 0x050f;
  int status = 0;
  return read_value<std::uint16_t>(thread, at) != kSystemCall &&
         ptrace(PTRACE_SINGLESTEP, thread, nullptr, nullptr) == 0 && wait_for_stop(thread, &status) &&
         WSTOPSIG(status) == SIGTRAP;
}

}  // namespace

void step_to_loop_head(pid_t thread) {
  const std::uint64_t blocked = blocked_signals(thread);
  if (pending_signals(thread) != 0) return;
  block_signals(thread, 0);  // a blocked SIGTRAP would lose its handler
  auto point = point_of(thread), head = point;
  for (int steps = 0; steps < (point == head ? kLongestLoop : 2 * kLongestLoop) && single_step(thread, point.second);
       ++steps) {
    point = point_of(thread);
    head = std::min(head, point);
  }
  block_signals(thread, blocked);
}

}  // namespace tools::program
