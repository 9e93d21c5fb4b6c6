#include "sim/programs/debug/detach.hpp"

#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>

#include <csignal>
#include <cstdlib>

#include "sim/kernel/tracee/host_process.hpp"
#include "sim/kernel/tracee/launch.hpp"

namespace tools::program {
namespace {

// The kernel would make the call at which the thread stands, and deliver its pending signals.
void leave_call(pid_t thread) {
  std::uint64_t all_signals = UINT64_MAX;
  ptrace(PTRACE_SETSIGMASK, thread, sizeof all_signals, &all_signals);
  __ptrace_syscall_info stop{};
  ptrace(PTRACE_GET_SYSCALL_INFO, thread, sizeof stop, &stop);
  if (stop.op != PTRACE_SYSCALL_INFO_SECCOMP && stop.op != PTRACE_SYSCALL_INFO_ENTRY) return;
  Registers registers = read_registers(thread);
  registers.orig_rax = ~0ULL;
  write_registers(thread, registers);
  run_to_call_end(thread);
}

// Yama lets only the ancestors of a process attach, unless it names another one, whose descendants then may too.
void allow_attaching(pid_t thread) {
  InjectedCalls calls{thread};
  calls.call(SYS_prctl, {PR_SET_PTRACER, static_cast<std::uint64_t>(getpid()), 0, 0, 0, 0});
  calls.call(SYS_prctl, {PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0, 0});
}

}  // namespace

DetachedMachine::DetachedMachine(const Machine& machine) {
  for (const auto& thread : machine.threads.all()) {
    if (thread->awaits<VforkWait>() != nullptr) continue;  // it cannot leave its call
    leave_call(thread->id);
    if (processes_.insert(thread->process->id).second) allow_attaching(thread->id);
  }
  for (const auto& thread : machine.threads.all()) {
    if (!processes_.contains(thread->process->id)) continue;
    syscall(SYS_tgkill, thread->process->id, thread->id, SIGSTOP);
    ptrace(PTRACE_DETACH, thread->id, nullptr, nullptr);
  }
}

DetachedMachine::~DetachedMachine() {
  for (const pid_t process : processes_) kill(process, SIGKILL);
}

// As system(), it leaves Ctrl-C to the program.
int run_on_terminal(std::vector<std::string> words, const std::string& directory) {
  // posix_spawnp() alone would give up at an entry of PATH that is a loop.
  if (is_on_path(words[0])) words[0] = find_program(words[0], std::getenv("PATH"));
  HostProcess process{{.words = std::move(words), .folder = directory}};
  const auto handler = std::signal(SIGINT, SIG_IGN);
  const int status = process.wait();
  std::signal(SIGINT, handler);
  return exit_code_of(status);
}

}  // namespace tools::program
