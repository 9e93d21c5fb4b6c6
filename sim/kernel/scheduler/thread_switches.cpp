// The part of the scheduler that does what ThreadOrder draws.
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "sim/kernel/scheduler/scheduler.hpp"

namespace tools::program {

std::uint64_t Scheduler::priority_of(Thread& thread) {
  if (thread.priority == 0) thread.priority = machine_.order.priority();
  return thread.priority;
}

Thread* Scheduler::best_ready() {
  Thread* best = machine_.threads.ready().front();
  if (!machine_.switches_threads()) return best;
  for (Thread* const one : machine_.threads.ready())
    if (const std::uint64_t priority = priority_of(*one); priority > priority_of(*best)) best = one;
  return best;
}

// Most calls stop no thread, such as writes to the log. To reach them too, half of the switches are put off, and until
// then every call stops.
bool Scheduler::switches_here(const Thread& thread) {
  if (!machine_.clock.pass_point()) return false;
  const bool switches = machine_.order.is_random() && thread.process->program->can_race();
  machine_.clock.set_points(machine_.switches_threads() ? machine_.order.points_to_next_switch()
                                                        : ThreadOrder::kNoSwitch);
  switch_put_off_ = switches && machine_.order.one_in(2);
  return switches && !switch_put_off_;
}

bool Scheduler::switches_after_call(const Thread& thread) {
  // When these come depends on the size of the environment.
  constexpr std::array<RegisterValue, 6> kForMemory{SYS_brk,    SYS_mmap,     SYS_munmap,
                                                    SYS_mremap, SYS_mprotect, SYS_madvise};
  if (!switch_put_off_) return false;
  const Registers registers = read_registers(thread.id);
  const bool begins = static_cast<long>(registers.rax) == -ENOSYS;
  if (begins || std::ranges::count(kForMemory, registers.orig_rax) > 0 || !machine_.order.one_in(3)) return false;
  switch_put_off_ = false;
  return true;
}

bool Scheduler::hold_back(Thread& thread, Resume then) {
  thread.priority = 0;
  return apply(thread, Wait{.until = machine_.clock.now() + machine_.order.stall(),
                            .at_end = then,
                            .interruptible = false,
                            .keeps_file = true});
}

bool Scheduler::hand_over(Thread& thread) {
  if (!machine_.switches_threads() || !machine_.order.hands_over()) return true;
  if (const std::uint64_t own = priority_of(thread); own >= priority_of(*best_ready())) return true;
  machine_.threads.wake(thread, Resume::go_on);
  return false;
}

}  // namespace tools::program
