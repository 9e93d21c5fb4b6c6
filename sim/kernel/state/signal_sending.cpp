#include "sim/kernel/state/signal_sending.hpp"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <cerrno>
#include <filesystem>

#include "sim/kernel/state/robust_futexes.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

// The kernel takes few codes from a sender. So the wanted one travels in si_errno, added to this.
constexpr int kFromHost = 1 << 20;
constexpr int kContinued = 0xffff;  // a status

void tell_parent(Machine& machine, Process& child, int status) {
  child.news = status;
  ++machine.changes;
  if (child.parent != nullptr) send_signal(machine, *child.parent, child_signal(machine, child, status));
}

// Linux takes all threads of a stopped process out of their calls. Most are resumed unseen; these are not.
void interrupt_for_stop(ThreadTable& threads, Thread& thread) {
  const bool always_fails =
      thread.awaits<EpollWait>() != nullptr || (thread.wait->interruptible && thread.row->has(kNeverRestarts));
  if (thread.transferred > 0 && !always_fails)
    threads.wake(thread, Resume::answer, static_cast<long>(thread.transferred));
  else if (always_fails || !thread.wait->restarts)
    threads.wake(thread, Resume::answer, -EINTR);
  else if (auto* const fifo = thread.awaits<FifoWait>())
    fifo->was_stopped = true;
}

}  // namespace

void stop_process(Machine& machine, Process& process, int signal) {
  if (std::exchange(process.stopped, true)) return;
  for (Thread* const one : std::vector{machine.threads.waiting()})
    if (one->process == &process) interrupt_for_stop(machine.threads, *one);
  tell_parent(machine, process, W_STOPCODE(signal));
}

void send_signal(Machine& machine, Process& process, siginfo_t info, const Thread* thread) {
  const int signal = info.si_signo;
  if (signal == 0 || process.ended || process.ending) return;
  machine.signals_sent = true;
  ++machine.changes;
  if (signal == SIGSTOP) return stop_process(machine, process, signal);
  if (signal == SIGCONT && std::exchange(process.stopped, false)) tell_parent(machine, process, kContinued);
  if (signal == SIGKILL) {
    release_robust_futexes(machine.threads, process);
    process.ending = true;  // the scheduler kills them one by one, so that they end in the same order in each run
    return;
  }
  info.si_errno = kFromHost + std::exchange(info.si_code, SI_QUEUE);
  if (const pid_t receiver = thread != nullptr ? thread->id : preferred_thread(process, signal); receiver != 0)
    syscall(SYS_rt_tgsigqueueinfo, process.id, receiver, signal, &info);
  else
    syscall(SYS_rt_sigqueueinfo, process.id, signal, &info);
}

siginfo_t signal_from(const Machine& machine, const Process& sender, int signal, int code) {
  siginfo_t info{};
  info.si_signo = signal;
  info.si_code = code;
  info.si_pid = sender.shown_id;
  info.si_uid = machine.user();
  return info;
}

siginfo_t child_signal(const Machine& machine, const Process& child, int status) {
  const auto with = [&](int code, int value) {
    siginfo_t info = signal_from(machine, child, SIGCHLD, code);
    info.si_status = value;
    return info;
  };
  if (WIFCONTINUED(status)) return with(CLD_CONTINUED, SIGCONT);
  if (WIFSTOPPED(status)) return with(CLD_STOPPED, WSTOPSIG(status));
  return WIFEXITED(status) ? with(CLD_EXITED, WEXITSTATUS(status)) : with(CLD_KILLED, WTERMSIG(status));
}

siginfo_t shown_signal(Machine& machine, siginfo_t real) {
  if (real.si_errno > kFromHost / 2) {
    real.si_code = std::exchange(real.si_errno, 0) - kFromHost;
    if (real.si_code == SI_TIMER) real.si_overrun = machine.timers.on_signal_taken(real.si_timerid);
    return real;
  }
  if (real.si_signo != SIGCHLD && real.si_code != SI_USER) return real;
  const Process* const sender = machine.threads.find_real_process(real.si_pid);
  if (sender == nullptr) return real;
  if (real.si_signo == SIGCHLD) return child_signal(machine, *sender, sender->status);
  real.si_pid = sender->shown_id;
  real.si_uid = machine.user();
  return real;
}

bool is_shell(const Process& process) {
  std::error_code gone;
  const std::string name =
      std::filesystem::read_symlink("/proc/" + std::to_string(process.id) + "/exe", gone).filename();
  return name == "sh" || name == "dash" || name == "bash" || name == "zsh";
}

void terminate(Machine& machine, Process& process) {
  std::vector<Process*> children = machine.threads.processes();
  std::erase_if(children,
                [&](const Process* one) { return one->parent != &process || one->ended || one->name == "sleep"; });
  if (!children.empty() && is_shell(process) && disposition_of(process.id, SIGTERM) == Disposition::ends) {
    for (Process* const child : children) terminate(machine, *child);
    return;
  }
  siginfo_t info = signal_from(machine, process, SIGTERM);
  info.si_pid = 1;
  send_signal(machine, process, info);
}

}  // namespace tools::program
