// The part of the scheduler that runs a thread, and answers each of its stops.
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

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/state/robust_futexes.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/state/signals.hpp"
#include "sim/kernel/system/file_view.hpp"
#include "sim/kernel/table/call_table.hpp"
#include "sim/kernel/tracee/memory_map.hpp"
#include "sim/kernel/tracee/native_frames.hpp"

namespace tools::program {
namespace {

// A call through a bad pointer has no code to unwind by, but its return address is on top of the stack.
std::vector<std::string> frames_at_crash(pid_t thread, const siginfo_t& signal) {
  const Registers registers = read_registers(thread);
  Registers of_caller = registers;
  if (signal.si_signo == SIGSEGV && reinterpret_cast<Address>(signal.si_addr) == registers.rip) {
    of_caller.rip = read_value<Address>(thread, registers.rsp) - 1;
    of_caller.rsp += sizeof(Address);
  }
  write_registers(thread, of_caller);
  const std::vector<CodePlace> stack = stack_of(thread);
  write_registers(thread, registers);
  return own_frames(stack);
}

constexpr int kMaxStops = 100;             // of a thread that never waits, until others go first
constexpr int kCallEdge = SIGTRAP | 0x80;  // the begin or end of a call, under PTRACE_SYSCALL
constexpr int kMaxTimeless = 10'000;  // calls in a row; a thread that makes more waits for a file, and time has to pass

bool has_changed_call(const Thread& thread) {
  return std::memcmp(&thread.call, &thread.stopped, sizeof thread.call) != 0;
}

// Its next call may be a lookup that the kernel would answer from the real files.
bool would_miss_copies(const Machine& machine, const Process& process) {
  return !process.lookups_seen && machine.layers.view != nullptr && machine.layers.view->has_copies();
}

bool reads_clock(const Thread& thread) {
  const RegisterValue call = thread.stopped.orig_rax;
  return call == SYS_clock_gettime || call == SYS_gettimeofday || call == SYS_time;
}

bool is_at_call_begin(pid_t thread) {
  __ptrace_syscall_info stop{};
  return ptrace(PTRACE_GET_SYSCALL_INFO, thread, sizeof stop, &stop) > 0 && stop.op == PTRACE_SYSCALL_INFO_ENTRY;
}

void begin_call(Thread& thread, core::Instant now) {
  thread.stopped = read_registers(thread.id);
  thread.row = &row_of(thread.stopped.orig_rax);
  thread.began = now;
  thread.transferred = 0;
}

void complete_call(Thread& thread, long result) {
  thread.file = {};
  thread.transferred = 0;
  thread.call = thread.stopped;
  if (thread.on_return) std::exchange(thread.on_return, nullptr)(result);
}

// The kernel has made the call. It leaves the arguments in their registers, so they have to be the program's again.
void on_call_end(Thread& thread, std::optional<long> result = std::nullopt) {
  Registers registers = thread.stopped;
  registers.rax = result ? static_cast<RegisterValue>(*result) : read_registers(thread.id).rax;
  if (result || has_changed_call(thread)) write_registers(thread.id, registers);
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

long interrupted_result(const CallRow& row) {
  if (row.has(kNeverRestarts)) return -EINTR;
  return row.has(kRestarts) ? kRestartIfAsked : kRestartWithoutHandler;
}

}  // namespace

void Scheduler::run(Thread& thread) {
  signal_ = 0;
  ++machine_.runs;
  thread.charged = machine_.clock.now();
  if (thread.process->stopped && thread.next == Resume::handle_again) thread.next = Resume::restart;
  for (bool goes_on = resume(thread); goes_on;) goes_on = run_to_stop(thread);
}

bool Scheduler::run_to_stop(Thread& thread) {
  if (is_held()) {
    machine_.threads.wake(thread, Resume::go_on);
    return false;
  }
  if (thread.process->stopped)
    return apply(thread, Wait{.what = ContinueWait{}, .when_ready = Resume::go_on, .interruptible = false});
  // Of a server, the host sees all calls that can end a wait.
  if (!machine_.is_server() || thread.row == nullptr || !thread.row->has(kQuiet)) ++machine_.changes;
  if (log_) log_->on_resume({machine_, thread});
  watch(thread);
  const bool completes = thread.on_return || has_changed_call(thread);
  const bool misses_copies = would_miss_copies(machine_, *thread.process);
  const auto how = completes || misses_copies || switch_put_off_ || log_ || loads_ ? PTRACE_SYSCALL : PTRACE_CONT;
  const long resumed = ptrace(how, thread.id, nullptr, static_cast<long>(std::exchange(signal_, 0)));
  if (resumed != 0 && syscall(SYS_tgkill, thread.process->id, thread.id, 0) != 0) {
    on_exit(thread.id, SIGKILL);  // by someone else, and its end has been reported already
    return false;
  }
  int status = 0;
  const bool lives = wait_for(thread, status);
  watchdog_.rest();
  if (!lives) return false;
  thread.charge(machine_.clock.now());
  if (WSTOPSIG(status) != SIGSTOP) thread.computed_ms = 0;
  const int event = status >> 16;
  if (event == PTRACE_EVENT_SECCOMP) {
    begin_call(thread, machine_.clock.now());
    return on_call(thread);
  }
  if (event != 0) return on_event(thread, event);
  if (WSTOPSIG(status) != kCallEdge) return on_signal(thread, WSTOPSIG(status));
  if (misses_copies && is_at_call_begin(thread.id)) {
    begin_call(thread, machine_.clock.now());
    thread.call = thread.stopped;
    return apply(thread, watch_lookups({machine_, thread}));
  }
  if (completes) on_call_end(thread);
  return !switches_after_call(thread) || hold_back(thread, Resume::go_on);
}

bool Scheduler::resume(Thread& thread) {
  switch (thread.next) {
    case Resume::go_on:
      if (thread.new_child != 0) return_child(thread);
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
      interrupt(thread, interrupted_result(*thread.row));
      break;
    case Resume::restart:
      interrupt(thread, kRestartAlways);
      break;
  }
  return true;
}

void Scheduler::interrupt(Thread& thread, long result) {
  if (thread.transferred > 0) result = static_cast<long>(thread.transferred);
  skip_call(thread, result < 0 ? -EINTR : result);
  if (!run_to_call_end(thread.id)) return;
  Registers registers = thread.stopped;
  registers.rax = static_cast<std::uint64_t>(result);
  write_registers(thread.id, result == kRestartAlways ? before_call(registers) : registers);  // also without a signal
}

bool Scheduler::on_call(Thread& thread) {
  constexpr unsigned kSampleEvery = 251;  // a prime, so that all calls of a loop are met
  ++calls_;
  if (calls_ % kSampleEvery == 0 && sampler_) sampler_(thread.name() + " on " + machine_.name, thread.row->name);
  thread.interruptions = 0;
  thread.on_return = nullptr;
  thread.call = thread.stopped;
  if (machine_.debugger != nullptr)
    if (auto outcome = machine_.debugger->on_call({machine_, thread})) return apply(thread, std::move(*outcome));
  if (thread.call.orig_rax != SYS_nanosleep && thread.call.orig_rax != SYS_clock_gettime) thread.naps = 0;
  if (!reads_clock(thread)) thread.only_looks_since = core::Instant::never();
  if (must_watch_lookups({machine_, thread})) return apply(thread, watch_lookups({machine_, thread}));
  if (thread.row->has(kTimed)) {
    thread.timeless_calls = 0;
    ++thread.process->calls;
  } else if (thread.timeless_calls < kMaxTimeless) {
    ++thread.timeless_calls;
    return apply(thread, handle_call({machine_, thread}));
  }
  if (!machine_.clock.allows(VirtualClock::kStopCost)) {
    if (reads_clock(thread)) thread.only_looks_since = std::min(thread.only_looks_since, machine_.clock.now());
    machine_.threads.pause(thread, Resume::handle_again);
    return false;
  }
  if (!machine_.threads.ready().empty() && ++thread.stops > kMaxStops) {
    thread.priority = std::min<std::uint64_t>(thread.priority, 1);
    machine_.threads.wake(thread, Resume::handle_again);
    return false;
  }
  if (switches_here(thread)) return hold_back(thread, Resume::handle_again);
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
    thread.looked = machine_.changes;
    if (log_) log_->on_wait({machine_, thread});
    return false;
  }
  if (const auto* const answer = std::get_if<Answer>(&outcome); answer != nullptr)
    skip_call(thread, answer->value);
  else if (const auto* const made = std::get_if<CallMade>(&outcome))
    on_call_end(thread, made->result);
  else if (has_changed_call(thread))
    write_registers(thread.id, thread.call);
  return true;
}

bool Scheduler::on_event(Thread& thread, int event) {
  if (event == PTRACE_EVENT_EXEC) {
    complete_call(thread, 0);  // it does not return
    on_exec(thread);
    return true;
  }
  const bool creation = event == PTRACE_EVENT_CLONE || event == PTRACE_EVENT_FORK || event == PTRACE_EVENT_VFORK;
  return !creation || on_new_thread(thread, event);
}

bool Scheduler::on_signal(Thread& thread, int signal) {
  if (signal == SIGSTOP) return on_watchdog(thread);
  const bool forbidden = signal == SIGILL || signal == SIGSEGV;
  if (!forbidden || !thread.process->patches.emulate(thread.id, machine_.clock, thread.process->program->random)) {
    deliver(thread, signal);
    return true;
  }
  if (machine_.clock.allows({})) return true;
  machine_.threads.pause(thread, Resume::go_on);
  return false;
}

void Scheduler::deliver(Thread& thread, int signal) {
  const Disposition disposition = disposition_of(thread.id, signal);
  if (disposition == Disposition::ignores) return;
  if (disposition == Disposition::stops && machine_.threads.is_orphaned(thread.process->group)) return;
  if (log_) log_->on_signal({machine_, thread}, signal);
  if (disposition == Disposition::stops) return stop_process(machine_, *thread.process, signal);
  siginfo_t info{};
  ptrace(PTRACE_GETSIGINFO, thread.id, nullptr, &info);
  if (disposition == Disposition::ends) {
    if (machine_.debugger != nullptr) machine_.debugger->on_fatal_signal({machine_, thread}, signal);
    if (info.si_code > 0) thread.process->program->crash_place = code_place(thread.id);
    if (info.si_code > 0 || signal == SIGABRT) thread.process->program->crash_frames = frames_at_crash(thread.id, info);
    release_robust_futexes(machine_.threads, *thread.process);
  }
  info = shown_signal(machine_, info);
  ptrace(PTRACE_SETSIGINFO, thread.id, nullptr, &info);
  signal_ = signal;
}

bool Scheduler::wait_for(Thread& thread, int& status) {
  for (;;) {
    const pid_t id = waitpid(-thread.process->program->first->id, &status, __WALL | __WNOTHREAD);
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

}  // namespace tools::program
