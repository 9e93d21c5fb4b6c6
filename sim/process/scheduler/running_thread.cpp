// The part of the scheduler that runs a thread, and answers each of its stops.
#include <elf.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string>
#include <utility>

#include "sim/process/calls/handlers.hpp"
#include "sim/process/scheduler/scheduler.hpp"
#include "sim/process/table/call_table.hpp"

namespace tools::program {
namespace {

constexpr int kMaxStops = 100;                              // of a thread that never waits, until others go first
constexpr core::Duration kPause = core::Duration::ms(100);  // for a thread that the watchdog has stopped; it doubles
constexpr int kMaxDoublings = 8;
constexpr int kCallEdge = SIGTRAP | 0x80;  // the begin or end of a call, under PTRACE_SYSCALL
constexpr int kMaxTimeless = 10'000;  // calls in a row; a thread that makes more waits for a file, and time has to pass

bool has_changed_call(const Thread& thread) {
  return std::memcmp(&thread.call, &thread.stopped, sizeof thread.call) != 0;
}

void complete_call(Thread& thread, long result) {
  thread.file = {};
  thread.transferred = 0;
  thread.call = thread.stopped;
  if (thread.on_return) std::exchange(thread.on_return, nullptr)(result);
}

// The kernel has made the call. It leaves the arguments in their registers, so they have to be the program's again.
void on_call_end(Thread& thread) {
  Registers registers = thread.stopped;
  registers.rax = read_registers(thread.id).rax;
  if (has_changed_call(thread)) write_registers(thread.id, registers);
  complete_call(thread, static_cast<long>(registers.rax));
}

void skip_call(Thread& thread, long result) {
  complete_call(thread, result);
  Registers registers = thread.stopped;
  registers.orig_rax = ~0ULL;
  registers.rax = static_cast<std::uint64_t>(result);
  write_registers(thread.id, registers);
}

// What the kernel itself uses to say that a signal has interrupted a call. After the signal, it makes the call again or
// returns EINTR; in the first case, as the program has asked for with SA_RESTART.
constexpr long kRestartIfAsked = -512, kRestartAlways = -513, kRestartWithoutHandler = -514;

bool controls_jobs(int signal) {
  return signal == SIGSTOP || signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU;
}

}  // namespace

void Scheduler::run(Thread& thread) {
  signal_ = 0;
  for (bool goes_on = resume(thread); goes_on;) {
    watchdog_.watch(thread.process->id, thread.id);
    const bool completes = thread.on_return || has_changed_call(thread);
    const auto how = completes || switch_put_off_ ? PTRACE_SYSCALL : PTRACE_CONT;
    const long resumed = ptrace(how, thread.id, nullptr, static_cast<long>(std::exchange(signal_, 0)));
    if (resumed != 0 && syscall(SYS_tgkill, thread.process->id, thread.id, 0) != 0)
      return on_exit(thread.id, SIGKILL);  // by someone else, and its end has been reported already
    int status = 0;
    const bool lives = wait_for(thread, status);
    watchdog_.rest();
    if (!lives) return;
    if (const int event = status >> 16; event == PTRACE_EVENT_SECCOMP) {
      thread.stopped = read_registers(thread.id);
      goes_on = on_call(thread);
    } else if (event == 0 && WSTOPSIG(status) == kCallEdge) {
      if (completes) on_call_end(thread);
      goes_on = !switches_after_call(thread) || hold_back(thread, Resume::go_on);
    } else {
      goes_on = event != 0 ? on_event(thread, event) : on_signal(thread, WSTOPSIG(status));
    }
  }
}

bool Scheduler::resume(Thread& thread) {
  switch (thread.next) {
    case Resume::go_on:
      if (thread.new_child != nullptr) return_child(thread);
      break;
    case Resume::make_call:
      write_registers(thread.id, thread.call);
      break;
    case Resume::answer:
      skip_call(thread, thread.answer);
      break;
    case Resume::handle_again:
      return on_call(thread);
    case Resume::take_signal:
      interrupt(thread, thread.row->has(kRestarts) ? kRestartIfAsked : kRestartWithoutHandler);
      break;
    case Resume::restart:
      interrupt(thread, kRestartAlways);
      break;
  }
  return true;
}

// fork() returns what the child sees as its own id.
void Scheduler::return_child(Thread& parent) {
  const Process& child = *std::exchange(parent.new_child, nullptr);
  if (!run_to_call_end(parent.id)) return;
  Registers registers = read_registers(parent.id);
  registers.rax = static_cast<RegisterValue>(child.shown_id);
  write_registers(parent.id, registers);
}

void Scheduler::interrupt(Thread& thread, long result) {
  if (thread.transferred > 0) result = static_cast<long>(thread.transferred);
  skip_call(thread, result < 0 ? -EINTR : result);
  if (!run_to_call_end(thread.id)) return;
  Registers registers = thread.stopped;
  registers.rax = static_cast<std::uint64_t>(result);
  write_registers(thread.id, registers);
}

bool Scheduler::on_call(Thread& thread) {
  thread.interruptions = 0;
  thread.row = &row_of(thread.stopped.orig_rax);
  thread.call = thread.stopped;
  if (thread.call.orig_rax != SYS_nanosleep && thread.call.orig_rax != SYS_clock_gettime) thread.naps = 0;
  if (must_watch_lookups({machine_, thread})) return apply(thread, watch_lookups({machine_, thread}));
  if (thread.row->has(kTimed)) {
    thread.timeless_calls = 0;
  } else if (thread.timeless_calls < kMaxTimeless) {
    ++thread.timeless_calls;
    return apply(thread, handle_call({machine_, thread}));
  }
  if (!machine_.clock.allows(VirtualClock::kStopCost)) {
    machine_.threads.pause(thread, Resume::handle_again);
    return false;
  }
  if (!machine_.threads.ready().empty() && ++thread.stops > kMaxStops) {
    thread.priority = std::min<std::uint64_t>(thread.priority, 1);
    machine_.threads.wake(thread, Resume::handle_again);
    return false;
  }
  if (switches_here()) return hold_back(thread, Resume::handle_again);
  machine_.clock.spend(VirtualClock::kStopCost);
  const std::size_t ready = machine_.threads.ready().size();
  Outcome outcome = handle_call({machine_, thread});
  const bool has_woken = machine_.threads.ready().size() > ready && std::holds_alternative<Answer>(outcome);
  return apply(thread, std::move(outcome)) && (!has_woken || hand_over(thread));
}

bool Scheduler::apply(Thread& thread, Outcome outcome) {
  auto* const wait = std::get_if<Wait>(&outcome);
  if (wait == nullptr || !wait->keeps_file) thread.file = {};
  if (wait != nullptr) {
    machine_.threads.wait(thread, std::move(*wait));
    newest_wait_ = &thread;
    return false;
  }
  if (const auto* const answer = std::get_if<Answer>(&outcome); answer != nullptr)
    skip_call(thread, answer->value);
  else if (std::holds_alternative<CallMade>(outcome))
    on_call_end(thread), reap_ending();  // it may have killed another process
  else if (has_changed_call(thread))
    write_registers(thread.id, thread.call);
  return true;
}

bool Scheduler::on_event(Thread& thread, int event) {
  if (event == PTRACE_EVENT_EXEC) {
    thread.process->replaced = true;
    thread.process->files.clear();
    machine_.files_closed = true;
    thread.process->leader_left = false;
    thread.end_word = 0;
    complete_call(thread, 0);  // it does not return
    if (!start_image(thread))
      machine_.warn("has started a program that sees the real time: this run is not repeatable");
    return true;
  }
  const bool creation = event == PTRACE_EVENT_CLONE || event == PTRACE_EVENT_FORK || event == PTRACE_EVENT_VFORK;
  return !creation || on_new_thread(thread, event);
}

bool Scheduler::on_new_thread(Thread& parent, int event) {
  unsigned long message = 0;
  ptrace(PTRACE_GETEVENTMSG, parent.id, nullptr, &message);
  const auto id = static_cast<pid_t>(message);
  if (std::erase(early_stops_, id) == 0 && !wait_for_stop(id)) return true;
  if (event == PTRACE_EVENT_CLONE) {
    machine_.threads.add_thread(id, *parent.process);
    return hand_over(parent);
  }
  Process& child = machine_.threads.add_process(id, parent.process);
  machine_.threads.add_thread(id, child);
  parent.new_child = &child;
  if (event == PTRACE_EVENT_FORK) return return_child(parent), true;
  // After vfork() the child uses the stack of its parent, which has to wait.
  return apply(parent, Wait{.what = VforkWait{&child}, .when_ready = Resume::go_on, .interruptible = false});
}

bool Scheduler::on_signal(Thread& thread, int signal) {
  if (signal == SIGSTOP) return on_watchdog(thread);
  if (controls_jobs(signal)) return true;  // there is no terminal
  const bool forbidden = signal == SIGILL || signal == SIGSEGV;
  if (!forbidden || !thread.process->patches.emulate(thread.id, machine_.clock, machine_.random)) {
    signal_ = signal;
    return true;
  }
  if (machine_.clock.allows({})) return true;
  machine_.threads.pause(thread, Resume::go_on);
  return false;
}

bool Scheduler::on_watchdog(Thread& thread) {
  const Watchdog::Reason reason = watchdog_.take_reason();
  if (reason == Watchdog::Reason::none) return true;
  if (reason == Watchdog::Reason::computes)
    machine_.warn(
        "computes without ever waiting: its threads share the processor by real time, so two runs can differ");
  else
    machine_.warn("waits in system call " + std::to_string(read_registers(thread.id).orig_rax) +
                  ", which is not simulated: this run is not repeatable");
  const core::Duration pause = kPause * (std::int64_t{1} << std::min(thread.interruptions++, kMaxDoublings));
  return apply(thread, Wait{.until = machine_.clock.now() + pause, .at_end = Resume::go_on, .interruptible = false});
}

bool Scheduler::wait_for(Thread& thread, int& status) {
  for (;;) {
    const pid_t id = waitpid(-group_, &status, __WALL | __WNOTHREAD);
    if (id < 0 && errno == EINTR) continue;
    if (id < 0) return on_exit(thread.id, SIGKILL), false;
    if (!WIFSTOPPED(status)) {
      const bool itself = id == thread.id;
      on_exit(id, status);
      if (itself) return false;
    } else if (id == thread.id) {
      return true;
    } else if (status >> 16 == PTRACE_EVENT_EXEC) {  // it has taken the place and the id of its process's first thread
      if (Thread* const leader = machine_.threads.find(id); leader != nullptr) machine_.threads.remove(*leader);
      thread.id = id;
      return true;
    } else {
      early_stops_.push_back(id);
    }
  }
}

bool Scheduler::start_image(Thread& thread) {
  if (!run_to_call_end(thread.id)) return false;  // else the kernel would overwrite a register later
  if (!machine_.clock.install(thread.id)) return false;
  // Where the processor can forbid to read its counter, no such instruction is missed. Some hypervisors ignore this.
  InjectedCalls(thread.id).call(SYS_prctl, {PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0, 0});
  thread.process->patches.replace_all(thread.id);
  const std::array<std::uint64_t, 2> random = {machine_.random.next(), machine_.random.next()};
  return write_value(thread.id, auxiliary_value(thread.id, AT_RANDOM), random);
}

}  // namespace tools::program
