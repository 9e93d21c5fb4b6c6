// Sending signals, and waiting for them.
#include <sys/syscall.h>

#include "sim/kernel/calls/handlers.hpp"
#include "sim/kernel/state/signal_sending.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

// `given`: the sender's own siginfo, or 0.
Outcome send_to_all(const Call& call, const std::vector<Process*>& processes, Address given,
                    const Thread* thread = nullptr) {
  const int signal = call.number(Role::signal);
  if (signal < 0 || signal >= NSIG) return Answer{-EINVAL};
  siginfo_t info = signal_from(call.machine, call.process(), signal, thread != nullptr ? SI_TKILL : SI_USER);
  if (given != 0 && !read_memory(call.thread.id, given, &info, sizeof info)) return Answer{-EFAULT};
  info.si_signo = signal;
  for (Process* const process : processes) send_signal(call.machine, *process, info, thread);
  if (signal != SIGKILL) return Answer{};
  return Wait{.until = call.machine.clock.now(), .interruptible = false};  // meanwhile the scheduler sees them end
}

// `target`: as for kill().
std::vector<Process*> receivers_of(const Call& call, pid_t target) {
  std::vector<Process*> found;
  const Thread* const thread = call.machine.threads.find_shown(target);
  if (thread != nullptr) return {thread->process};
  for (Process* const one : call.machine.threads.processes())
    if (target == -1 ? one != &call.process() : one->is_meant_by(target == 0 ? -call.process().group : target))
      found.push_back(one);
  return found;
}

// The kernel makes the call when such a signal has come.
Outcome wait_for_signal(const Call& call, Wait wait) {
  if (has_come(call, std::get<SignalWait>(wait.what))) return MakeCall{};
  if (wait.until <= call.machine.clock.now()) return end_in_vain(call, std::move(wait));
  return wait;
}

}  // namespace

Outcome signal_process(const Call& call) {
  const pid_t target = call.number(0);
  const std::vector<Process*> receivers = receivers_of(call, target);
  if (!receivers.empty()) return send_to_all(call, receivers, call.which() == SYS_kill ? 0 : call.argument(2));
  if (target == 1 || target == -1) return Answer{target == 1 ? -EPERM : -ESRCH};
  return for_stranger(call);
}

Outcome signal_thread(const Call& call) {
  const bool with_process = call.which() != SYS_tkill;
  const pid_t id = call.number(with_process ? 1 : 0);
  const Thread* thread = call.machine.threads.find_shown(id);
  if (thread == nullptr && !call.machine.is_server()) thread = call.machine.threads.find(id);  // from /proc/self/task
  if (thread == nullptr) return for_stranger(call);
  if (with_process && call.number(0) != thread->process->shown_id) return Answer{-ESRCH};
  return send_to_all(call, {thread->process}, call.which() == SYS_rt_tgsigqueueinfo ? call.argument(3) : 0, thread);
}

Outcome signal_by_descriptor(const Call& call) {
  if (call.number(3) != 0) return Answer{-EINVAL};
  Process* const process = process_of(call, file_of(call));
  return process != nullptr ? send_to_all(call, {process}, call.argument(2)) : MakeCall{};
}

Outcome pause_thread(const Call& call) {
  return wait_for_signal(call, {.what = SignalWait{blocked_signals(call.thread.id)}});
}

Outcome suspend_thread(const Call& call) {
  return wait_for_signal(
      call, {.what = SignalWait{read_value<std::uint64_t>(call.thread.id, call.argument(0))}, .interruptible = false});
}

Outcome take_signal(const Call& call) {
  after_call(call, [call](long signal) {
    if (signal > 0 && call.argument(1) != 0)
      answer_with(call, 1, shown_signal(call.machine, read_value<siginfo_t>(call.thread.id, call.argument(1))));
  });
  return wait_for_signal(call,
                         {.what = SignalWait{~read_value<std::uint64_t>(call.thread.id, call.argument(0))},
                          .until = after(call.machine.clock.now(), read_duration(call.thread.id, call.argument(2))),
                          .answer = -EAGAIN});
}

bool has_come(const Call& call, const SignalWait& wait) {
  return (pending_signals(call.thread.id) & ~wait.blocked) != 0;
}

}  // namespace tools::program
