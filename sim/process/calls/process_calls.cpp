// Processes and the signals between them.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <functional>
#include <utility>

#include "sim/process/calls/handlers.hpp"
#include "sim/process/kernel/signals.hpp"

namespace tools::program {
namespace {

// `wanted`: a process that the program sees, or not positive: any.
bool is_child(const Call& call, const Process& process, pid_t wanted) {
  return process.parent == &call.process() && !process.collected && (wanted <= 0 || process.shown_id == wanted);
}

Process* ended_child(const Call& call, pid_t wanted) {
  for (const auto& one : call.machine.threads.processes())
    if (one->ended && is_child(call, *one, wanted)) return one.get();
  return nullptr;
}

bool has_child(const Call& call, pid_t wanted) {
  const auto& all = call.machine.threads.processes();
  return std::any_of(all.begin(), all.end(), [&](const auto& one) { return is_child(call, *one, wanted); });
}

// There is none yet.
Outcome wait_for_end(const Call& call, pid_t wanted, bool waits) {
  Wait wait{.what = ChildWait{wanted}, .when_ready = Resume::handle_again};
  if (!waits) return end_in_vain(call, std::move(wait));
  return wait;
}

// Makes a call that waits for this child, and returns its result.
long collect(const Call& call, Process& child) {
  write_registers(call.thread.id, call.thread.call);
  if (!run_to_call_end(call.thread.id)) return -ECHILD;
  child.collected = true;
  return static_cast<long>(read_registers(call.thread.id).rax);
}

constexpr int kWaitForPidfd = 3;  // P_PIDFD, which glibc 2.34 does not declare

// waitid() with a pidfd.
Outcome wait_for_descriptor(const Call& call) {
  call.thread.file = file_at(call, call.number(1));
  if ((call.argument(3) & WNOHANG) != 0 || has_come(call, FileWait{POLLIN})) return MakeCall{};
  return Wait{.what = FileWait{POLLIN}, .keeps_file = true};
}

// Until a signal comes that is not in `blocked`; the kernel makes the call then.
Outcome wait_for_signal(const Call& call, std::uint64_t blocked, core::Instant until) {
  if (has_come(call, SignalWait{blocked})) return MakeCall{};
  return Wait{.what = SignalWait{blocked}, .until = until, .answer = -EAGAIN};
}

}  // namespace

Outcome own_id(const Call& call) {
  return Answer{call.process().shown_id};
}

Outcome parent_id(const Call& call) {
  const Process* const parent = call.process().parent;
  return Answer{parent == nullptr ? 1 : parent->shown_id};
}

Outcome own_thread_id(const Call& call) {
  return Answer{call.thread.shown_id};
}

// All processes of a program stay in one group, by which the host finds them.
Outcome keep_group(const Call& call) {
  return Answer{call.thread.call.orig_rax == SYS_setsid ? call.process().shown_id : 0};
}

Outcome note_end_word(const Call& call) {
  call.thread.end_word = call.argument(0);
  return MakeCall{};
}

// The first thread stays stopped at its end until it is the last one: once it has ended, the host can no longer reach
// the files of the process.
Outcome end_thread(const Call& call) {
  Process& process = call.process();
  const std::size_t others = call.machine.threads.count(process) - 1;
  if (call.thread.id == process.id && others > 0) {
    process.leader_left = true;
    if (call.thread.end_word != 0) write_value(call.thread.id, call.thread.end_word, std::uint32_t{0});
    call.machine.threads.wake_joining();
    return Wait{.interruptible = false};
  }
  process.ending = others == 0 || (others == 1 && process.leader_left);
  if (others == 1 && process.leader_left) {
    call.change_to(SYS_exit_group);
    call.argument(0) = call.machine.threads.find(process.id)->stopped.rdi;  // what the first thread has ended with
  }
  return MakeCall{};
}

Outcome end_process(const Call& call) {
  call.process().ending = true;
  return MakeCall{};
}

// The argument is a process or a thread. If it is none of the program's, it stays as it is.
void translate_process(const Call& call, int argument) {
  const ThreadTable& threads = call.machine.threads;
  if (const Process* const process = threads.find_process(call.number(argument)); process != nullptr)
    call.argument(argument) = static_cast<RegisterValue>(process->id);
  else if (const Thread* const thread = threads.find_shown(call.number(argument)); thread != nullptr)
    call.argument(argument) = static_cast<RegisterValue>(thread->id);
}

Outcome queue_signal(const Call& call) {
  call.machine.signals_sent = true;
  return MakeCall{};
}

Outcome signal_thread(const Call& call) {
  return queue_signal(call);
}

Outcome signal_process(const Call& call) {
  const int target = call.number(0), signal = call.number(1);
  call.machine.signals_sent = true;
  if (target == -1) call.argument(0) = 0;  // all processes: those of the program, not of the user
  if (target == 0 || target == -1) return MakeCall{};
  Process* const process = call.machine.threads.find_process(std::abs(target));
  if (process == nullptr || process->ended) return MakeCall{};
  call.argument(0) = static_cast<RegisterValue>(process->id);
  if (signal == SIGKILL) {
    process->ending = true;
    if (process == &call.process()) return MakeCall{};
    write_registers(call.thread.id, call.thread.call);
    run_to_call_end(call.thread.id);
    return CallMade{};
  }
  if (const pid_t thread = preferred_thread(*process, signal); thread != 0) {
    call.change_to(SYS_tgkill);
    call.argument(1) = static_cast<RegisterValue>(thread);
    call.argument(2) = static_cast<RegisterValue>(signal);
  }
  return MakeCall{};
}

Outcome wait_for_process(const Call& call) {
  const pid_t wanted = call.number(0);
  Process* const child = ended_child(call, wanted);
  if (child == nullptr) {
    if (!has_child(call, wanted)) return Answer{-ECHILD};
    return wait_for_end(call, wanted, (call.argument(2) & WNOHANG) == 0);
  }
  call.argument(0) = static_cast<RegisterValue>(child->id);
  if (collect(call, *child) != child->id) return CallMade{};
  Registers registers = read_registers(call.thread.id);
  registers.rax = static_cast<RegisterValue>(child->shown_id);
  write_registers(call.thread.id, registers);
  return CallMade{};
}

// waitid()
Outcome wait_by_kind(const Call& call) {
  if (call.number(0) == kWaitForPidfd) return wait_for_descriptor(call);
  const pid_t wanted = call.number(0) == P_PID ? call.number(1) : 0;
  const bool waits = (call.argument(3) & WNOHANG) == 0, collects = (call.argument(3) & WNOWAIT) == 0;
  Process* const child = ended_child(call, wanted);
  const Address info = call.argument(2);
  if (child == nullptr) {
    if (!has_child(call, wanted)) return Answer{-ECHILD};
    if (info != 0) write_value(call.thread.id, info, siginfo_t{});
    return wait_for_end(call, wanted, waits);
  }
  call.argument(0) = P_PID;
  call.argument(1) = static_cast<RegisterValue>(child->id);
  const long result = collect(call, *child);
  child->collected = collects;
  if (result == 0 && info != 0) write_value(call.thread.id, info + offsetof(siginfo_t, si_pid), child->shown_id);
  return CallMade{};
}

Outcome pause_thread(const Call& call) {
  return wait_for_signal(call, read_signals(call.thread.id).blocked, core::Instant::never());
}

Outcome suspend_thread(const Call& call) {
  return wait_for_signal(call, read_value<std::uint64_t>(call.thread.id, call.argument(0)), core::Instant::never());
}

Outcome take_signal(const Call& call) {
  return wait_for_signal(call, ~read_value<std::uint64_t>(call.thread.id, call.argument(0)),
                         after(call.machine.clock.now(), read_duration(call.thread.id, call.argument(2))));
}

bool has_come(const Call& call, const ChildWait& wait) {
  return ended_child(call, wait.id) != nullptr;
}

bool has_come(const Call& call, const SignalWait& wait) {
  return (read_signals(call.thread.id).pending & ~wait.blocked) != 0;
}

}  // namespace tools::program
