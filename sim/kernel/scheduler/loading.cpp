// The part of the scheduler that runs a new program only as long as it loads its code: see zygotes.hpp.
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>

#include <algorithm>

#include "sim/kernel/files/terminal.hpp"
#include "sim/kernel/scheduler/scheduler.hpp"
#include "sim/kernel/table/call_table.hpp"

namespace tools::program {
namespace {

constexpr std::array kLoadingCalls{
    SYS_access,          SYS_arch_prctl,      SYS_brk,          SYS_execve,       SYS_faccessat,
    SYS_faccessat2,      SYS_fstat,           SYS_getdents64,   SYS_getegid,      SYS_geteuid,
    SYS_getgid,          SYS_getpid,          SYS_getrandom,    SYS_gettid,       SYS_getuid,
    SYS_lseek,           SYS_lstat,           SYS_mprotect,     SYS_mremap,       SYS_munmap,
    SYS_newfstatat,      SYS_readlink,        SYS_rseq,         SYS_rt_sigaction, SYS_rt_sigprocmask,
    SYS_set_robust_list, SYS_set_tid_address, SYS_sigaltstack,  SYS_stat,         SYS_statx,
    SYS_sysinfo,         SYS_uname,           SYS_epoll_create1};  // Python's selectors try one, and close it

// The same in all runs. "" stands for the descriptor beside it.
bool is_common_file(const std::string& path) {
  // Python 3.14 reads these for its allocator, and for the bounds of its stack.
  if (path == "/proc/sys/vm/overcommit_memory" || path == "/proc/self/maps") return true;
  return path.empty() || (path.starts_with('/') && !path.starts_with("/proc/") && !path.starts_with("/dev/"));
}

// The call learns nothing of its run, and changes nothing that a fork would lose or share.
bool only_loads(pid_t thread, const __ptrace_syscall_info& call) {
  const auto& arguments = call.entry.args;
  for (int i = 0; i < Roles::kArguments; ++i)
    if (row_of(call.entry.nr).roles.is_path(i) && !is_common_file(read_text(thread, arguments[i]))) return false;
  switch (call.entry.nr) {
    case SYS_read:
    case SYS_pread64:
    case SYS_close:
      return static_cast<int>(arguments[0]) > STDERR_FILENO;
    case SYS_open:
    case SYS_openat:
      return (arguments[call.entry.nr == SYS_open ? 1 : 2] & (O_ACCMODE | O_CREAT | O_TRUNC)) == 0;
    case SYS_mmap:
      return (arguments[3] & MAP_SHARED) == 0 || (arguments[3] & MAP_ANONYMOUS) == 0;
    case SYS_fcntl:
      return arguments[1] == F_GETFD || arguments[1] == F_GETFL;
    case SYS_ioctl:
      return reads_terminal_settings(static_cast<unsigned>(arguments[1])) ||
             (arguments[1] == FIOCLEX && static_cast<int>(arguments[0]) > STDERR_FILENO);
    case SYS_futex:
      return arguments[1] == FUTEX_WAKE_PRIVATE;
    case SYS_prlimit64:
      return arguments[2] == 0;
    case SYS_sched_getaffinity:  // of pthread_getattr_np(); the answer is fixed
      return true;
    default:
      return std::ranges::count(kLoadingCalls, static_cast<int>(call.entry.nr)) > 0;
  }
}

}  // namespace

int Scheduler::load_files(int most) {
  Thread& thread = *machine_.threads.take_ready(machine_.threads.ready().front());
  pin_threads();
  loads_ = true;
  int loaded = 0, open = 0;
  for (std::uint64_t number = 0; loaded < most && run_to_stop(thread);) {
    __ptrace_syscall_info stop{};
    if (ptrace(PTRACE_GET_SYSCALL_INFO, thread.id, sizeof stop, &stop) <= 0) break;
    if (stop.op == PTRACE_SYSCALL_INFO_ENTRY) {
      if (!only_loads(thread.id, stop)) break;
      number = stop.entry.nr;
    } else if (stop.op == PTRACE_SYSCALL_INFO_EXIT && stop.exit.is_error == 0) {
      if (number == SYS_open || number == SYS_openat || number == SYS_epoll_create1) ++open;
      if (number == SYS_close) --open;
      if (number == SYS_close && open == 0) ++loaded;
    }
  }
  return loaded;
}

}  // namespace tools::program
