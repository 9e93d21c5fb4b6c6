// The part of the scheduler for threads that go on without a system call, and so are stopped by the watchdog.
#include <algorithm>
#include <atomic>
#include <string>
#include <utility>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/scheduler/spin_loop.hpp"
#include "sim/kernel/table/call_table.hpp"
#include "sim/kernel/tracee/memory_map.hpp"

namespace tools::program {
namespace {

constexpr core::Duration kPause = core::Duration::ms(100);  // for a thread that the watchdog has preempted; it doubles
constexpr int kMaxDoublings = 8;
constexpr int kSpinningMs = 8;  // the watchdog's patience with such a thread

// A look for an idle loop changes nothing in a run, but takes real time. So threads get one before the watchdog's
// patience ends only after some thread has idled, in any run.
std::atomic<bool> some_thread_has_idled = false;

int ms_until_next_stop(const Thread& thread) {
  constexpr int kFirstLookMs = 50, kLookAgainMs = 1;
  const int left = thread.patience_ms - thread.computed_ms;
  if (!some_thread_has_idled) return left;
  return std::min(left, std::max(thread.computed_ms, thread.has_idled ? kLookAgainMs : kFirstLookMs));
}

void warn_of_loop(Machine& machine, const Thread& thread, const std::string& what, bool grave) {
  const std::string place = thread.name() + ", thread " + name_of_thread(thread.id) + ", at " + code_place(thread.id);
  machine.warnings->add({what, grave, {machine.name}, place, machine.clock.now()});
}

}  // namespace

void Scheduler::watch(const Thread& thread) {
  watchdog_.watch(thread.process->id, thread.id, std::chrono::milliseconds{ms_until_next_stop(thread)});
}

bool Scheduler::on_watchdog(Thread& thread) {
  const Watchdog::Reason reason = watchdog_.take_reason();
  if (reason == Watchdog::Reason::none) return true;
  const Call call{machine_, thread};
  const auto call_number = read_registers(thread.id).orig_rax;
  if (reason == Watchdog::Reason::waits) {
    call.warn_gravely("waits in " + std::string{row_of(call_number).name} +
                      "() for something that is not simulated: this run is not repeatable");
    return preempt(thread);
  }
  const bool is_in_call = static_cast<long>(call_number) >= 0;
  if (auto loop = is_in_call ? std::nullopt : find_idle_loop(thread.id)) return park(thread, std::move(*loop));
  thread.computed_ms += ms_until_next_stop(thread);
  if (thread.computed_ms < thread.patience_ms) return true;
  thread.computed_ms = 0;
  // The host does not see writes to stderr, so a thread that logs much looks like one that computes.
  if (thread.patience_ms == Thread::kFirstPatienceMs && call.program().streams.is_busy_logging()) return true;
  if (!is_in_call) step_to_loop_head(thread.id);
  warn_of_loop(machine_, thread,
               "computes without ever waiting: its threads share the processor by real time, so two runs can differ, "
               "and the run may end before the computation does. A loop that waits needs a sleep",
               true);
  thread.patience_ms = kSpinningMs;
  return preempt(thread);
}

bool Scheduler::park(Thread& thread, IdleWait loop) {
  if (!std::exchange(thread.has_idled, true))
    warn_of_loop(machine_, thread, "idles in a loop without a sleep, which would keep a real processor busy", false);
  some_thread_has_idled = true;
  watchdog_.look_often();
  thread.computed_ms = 0;
  loop.runs = machine_.runs;
  return apply(thread, Wait{.what = std::move(loop), .when_ready = Resume::go_on, .interruptible = false});
}

bool Scheduler::preempt(Thread& thread) {
  watchdog_.hurry();
  const core::Duration pause = kPause * (std::int64_t{1} << std::min(thread.interruptions, kMaxDoublings));
  return apply(thread, Wait{.what = SpinWait{thread.process->calls},
                            .until = machine_.clock.now() + pause,
                            .at_end = Resume::go_on,
                            .when_ready = Resume::go_on,
                            .interruptible = false});
}

}  // namespace tools::program
