#include "sim/kernel/tracee/parked_process.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <utility>

namespace tools::program {
namespace {

void kill_and_reap(pid_t process) {
  if (process == 0) return;
  kill(process, SIGKILL);
  while (wait_for_stop(process)) {
  }
}

// Its write end closes when the host ends, in whatever way.
int pipe_of_host() {
  static const int kReadEnd = [] {
    std::array<int, 2> ends{};
    return pipe2(ends.data(), O_CLOEXEC) == 0 ? ends[0] : -1;
  }();
  return kReadEnd;
}

void move_to_this_processor(pid_t process) {
  cpu_set_t here{};
  CPU_SET(static_cast<std::size_t>(sched_getcpu()), &here);
  sched_setaffinity(process, sizeof here, &here);
}

}  // namespace

ParkedProcess::ParkedProcess(pid_t original, Address end_word)
    : registers_{read_registers(original)}, end_word_{end_word} {
  syscall(SYS_get_robust_list, original, &robust_list_, &robust_list_size_);
  id_ = fork_of(original);
  if (id_ != 0 && tie_to_host())
    park();
  else
    kill_and_reap(std::exchange(id_, 0));
}

ParkedProcess::~ParkedProcess() {
  kill_and_reap(id_);
}

bool ParkedProcess::call(pid_t process, long number, const std::array<Address, 6>& arguments) const {
  return inject_call(process, before_call(registers_), number, arguments) >= 0;
}

bool ParkedProcess::reopen(pid_t process, Address number, int of_host, Address mode) const {
  const std::string path = "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(of_host);
  return call(process, SYS_close, {number}) && call(process, SYS_open, {push_text(process, registers_, path), mode});
}

pid_t ParkedProcess::fork_of(pid_t process) const {
  constexpr Address kFlags = CLONE_PARENT | CLONE_CHILD_CLEARTID | SIGCHLD;
  const auto child =
      static_cast<pid_t>(inject_call(process, before_call(registers_), SYS_clone, {kFlags, 0, 0, end_word_}));
  if (child <= 0 || !wait_for_stop(child)) return 0;
  setpgid(child, child);
  return child;
}

// PTRACE_O_EXITKILL needs a tracer, and PR_SET_PDEATHSIG fires as soon as one thread of the host ends.
bool ParkedProcess::tie_to_host() const {
  return reopen(id_, STDIN_FILENO, pipe_of_host(), O_RDONLY) &&
         call(id_, SYS_fcntl, {STDIN_FILENO, F_SETOWN, static_cast<Address>(id_)}) &&
         call(id_, SYS_fcntl, {STDIN_FILENO, F_SETSIG, SIGKILL}) &&
         call(id_, SYS_fcntl, {STDIN_FILENO, F_SETFL, O_ASYNC});
}

void ParkedProcess::park() const {
  Registers nowhere = registers_;
  nowhere.rip = 0;  // a stray SIGCONT must not let the program run unseen
  write_registers(id_, nowhere);
  kill(id_, SIGSTOP);
  ptrace(PTRACE_DETACH, id_, nullptr, nullptr);
}

pid_t ParkedProcess::copy(const LaunchOptions& options) {
  std::unique_lock lock{mutex_};
  if (id_ == 0) return 0;
  move_to_this_processor(id_);
  if (ptrace(PTRACE_ATTACH, id_, nullptr, nullptr) != 0) return 0;
  if (!wait_for_stop(id_)) {
    id_ = 0;
    return 0;
  }
  set_trace_options(id_);
  pid_t child = fork_of(id_);
  park();
  lock.unlock();

  std::error_code error;  // the child will fail to enter it
  std::filesystem::create_directories(options.folder, error);
  if (child != 0 && call(child, SYS_chdir, {push_text(child, registers_, absolute(options.folder))}) &&
      reopen(child, STDIN_FILENO, options.input, O_RDONLY) && reopen(child, STDOUT_FILENO, options.output, O_WRONLY) &&
      reopen(child, STDERR_FILENO, options.log, O_WRONLY | O_APPEND) &&
      call(child, SYS_set_robust_list, {robust_list_, robust_list_size_}))
    write_registers(child, registers_);
  else
    kill_and_reap(std::exchange(child, 0));
  return child;
}

}  // namespace tools::program
