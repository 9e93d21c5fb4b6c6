#include "sim/kernel/tracee/launch.hpp"

#include <fcntl.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <map>
#include <sstream>
#include <string_view>
#include <utility>

#include "sim/base/text/words.hpp"
#include "sim/kernel/tracee/confinement.hpp"
#include "sim/kernel/tracee/image_name.hpp"
#include "sim/kernel/tracee/open_files.hpp"
#include "sim/kernel/tracee/program_error.hpp"
#include "sim/kernel/tracee/search_path.hpp"
#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {
namespace {

namespace fs = std::filesystem;

enum class Step { files, folder, personality, ptrace, filter, exec };

// In memory that the child shares with the host. The child must not allocate, nor call what takes a lock: other threads
// of the host may have held one when it was forked.
struct StartReport {
  Step step = Step::files;
  int error = 0;
};

class SharedReport {
 public:
  SharedReport()
      : place_(mmap(nullptr, sizeof(StartReport), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0)) {
    if (place_ == MAP_FAILED) throw ProgramError("there is no memory to start a program");
  }
  ~SharedReport() { munmap(place_, sizeof(StartReport)); }
  SharedReport(const SharedReport&) = delete;
  SharedReport& operator=(const SharedReport&) = delete;
  [[nodiscard]] StartReport& get() const { return *static_cast<StartReport*>(place_); }

 private:
  void* place_;
};

std::vector<std::string> absolute_arguments(std::vector<std::string> command) {
  for (std::string& one : command) {
    std::error_code error;  // it may be any text
    if (!one.empty() && one[0] != '/' && fs::is_regular_file(one, error)) one = fs::absolute(one);
  }
  return command;
}

// What differs from session to session, as a terminal, a login or a job of CI has it: it would also move all that lies
// on the program's stack. The language is the same everywhere.
bool is_of_session(std::string_view variable) {
  std::istringstream begins(
      "_= BUILD_ CI_ COLUMNS= DBUS_ DISPLAY= GITHUB_ GPG_ HOSTNAME= INVOCATION_ID= JOB_ "
      "JOURNAL_STREAM= KUBERNETES_ LANGUAGE= LC_ LINES= MANAGERPID= OLDPWD= OMPI_ PMIX_ PWD= RUNNER_ "
      "SHLVL= SLURM_ SSH_ STY= SYSTEMD_ TERM_SESSION_ID= TMUX VSCODE_ WAYLAND_DISPLAY= WINDOWID= WSL "
      "XAUTHORITY= XDG_");
  for (std::string begin; begins >> begin;)
    if (variable.starts_with(begin)) return true;
  return false;
}

struct Child {
  const char* folder;
  std::array<std::string, 3> files;  // their paths in /proc
  rlimit open_files;
  sock_fprog filter;
  char** command;
  char** environment;
  const char* executable;
  const std::vector<std::string>& writable;  // empty: it is no server
};

void become_server(const Child& child) {
  umask(022);
  for (int resource = 0; resource < RLIM_NLIMITS; ++resource)
    enforce_limit(0, resource, usual_limit(resource).rlim_cur);
  drop_capabilities();
  restrict_writes(child.writable);
}

bool prepare(const Child& child, StartReport& report) {
  const auto fails = [&](Step step, long result) { return report.step = step, result < 0; };
  constexpr std::array kModes = {O_RDONLY, O_WRONLY, O_WRONLY | O_APPEND};
  for (std::size_t i = 0; i < kModes.size(); ++i) {
    syscall(SYS_close, i);
    if (fails(Step::files, syscall(SYS_open, child.files[i].c_str(), kModes[i]))) return false;
  }
  setpgid(0, 0);  // first, or a Ctrl-C for the host's group could kill it
  for (int signal = 1; signal < NSIG; ++signal) std::signal(signal, SIG_DFL);
  sigset_t none{};
  sigprocmask(SIG_SETMASK, &none, nullptr);
  setrlimit(RLIMIT_NOFILE, &child.open_files);
  if (fails(Step::folder, chdir(child.folder))) return false;
  if (fails(Step::personality, personality(ADDR_NO_RANDOMIZE))) return false;
  if (fails(Step::ptrace, ptrace(PTRACE_TRACEME, 0, nullptr, nullptr))) return false;
  syscall(SYS_kill, getpid(), SIGSTOP);  // the host sets its options now
  if (fails(Step::filter, prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))) return false;
  if (!child.writable.empty()) become_server(child);
  return !fails(Step::filter, syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &child.filter));
}

[[noreturn]] void become_program(const Child& child, StartReport& report) {
  if (prepare(child, report)) {
    report.step = Step::exec;
    execve(child.executable, child.command, child.environment);
  }
  report.error = errno;
  _exit(127);
}

ProgramError refusal(const StartReport& report, const LaunchOptions& options) {
  const std::string reason = " (" + std::string(std::strerror(report.error)) + ")";
  const std::string& program = options.executable.empty() ? options.command.front() : options.executable;
  const std::string advice = ". In a container, allow it with --cap-add=SYS_PTRACE --security-opt seccomp=unconfined";
  switch (report.step) {
    case Step::files:
      return ProgramError("the program cannot open the host's files in /proc" + reason + advice);
    case Step::folder:
      return ProgramError("cannot work in the folder " + options.folder.string() + reason);
    case Step::personality:
      return ProgramError("this machine does not permit fixed addresses" + reason + advice);
    case Step::ptrace:
      return ProgramError("this machine does not permit ptrace" + reason + advice);
    case Step::filter:
      return ProgramError("this machine does not permit filters for system calls" + reason + advice);
    case Step::exec:
      break;
  }
  if (report.error == EACCES && is_on_noexec(program))
    return ProgramError("cannot start " + options.command.front() + ": " +
                        (program.starts_with(options.folder.native())
                             ? kNoexecAdvice
                             : "its file system is mounted with noexec; move it to another"));
  if (report.error == EACCES) return ProgramError(program + " is not executable: chmod +x " + program);
  if (report.error == ENOENT) return ProgramError("the interpreter in the first line of " + program + " is missing");
  if (report.error == ENOEXEC)
    return ProgramError(program +
                        " is no program for this machine, or lacks a first line such as #!/usr/bin/env python3");
  return ProgramError("cannot start " + program + reason);
}

// From the child's first stop to its exec.
bool follow_to_exec(pid_t child) {
  int status = 0;
  if (!wait_for_stop(child, &status)) return false;
  set_trace_options(child);
  do {
    ptrace(PTRACE_CONT, child, nullptr, nullptr);
    if (!wait_for_stop(child, &status)) return false;
  } while (status >> 16 != PTRACE_EVENT_EXEC);
  return true;
}

}  // namespace

std::string find_program(const std::string& name, const char* path) {
  std::error_code error;
  if (name.find('/') != std::string::npos) {
    if (fs::exists(name, error)) return fs::absolute(name);
    throw ProgramError(error ? "cannot start " + name + " (" + error.message() + ")" : "there is no program " + name);
  }
  std::istringstream folders(path != nullptr ? path : "/usr/bin:/bin");
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::string file = fs::absolute(fs::path{folder.empty() ? "." : folder} / name, error);
    if (access(file.c_str(), X_OK) == 0 && !fs::is_directory(file, error)) return file;
  }
  throw ProgramError("there is no program " + name + " in the folders of PATH" +
                     (fs::exists(name, error) ? "; for the one in this folder, say ./" + name : ""));
}

bool is_on_noexec(const std::string& path) {
  struct statvfs mount {};
  return statvfs(path.c_str(), &mount) == 0 && (mount.f_flag & ST_NOEXEC) != 0;
}

bool is_on_path(const std::string& name) try {
  return !find_program(name, std::getenv("PATH")).empty();
} catch (const ProgramError&) {
  return false;
}

pid_t fork_without_files() {
  constexpr unsigned kUnshare = 2;  // CLOSE_RANGE_UNSHARE, since Linux 5.9
  const auto id = static_cast<pid_t>(syscall(SYS_clone, CLONE_FILES | SIGCHLD, 0, 0, 0, 0));
  if (id == 0 && syscall(SYS_close_range, 3, ~0U, kUnshare) != 0 && syscall(SYS_unshare, CLONE_FILES) != 0) _exit(127);
  return id;
}

// Python must not keep compiled modules: a second run would find them, and start sooner than the first one. .NET must
// not open a socket for debuggers. Python's fault handler prints the stacks for `debug`.
std::vector<std::string> make_environment() {
  std::map<std::string, std::string, std::less<>> values;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string_view text = *variable;
    if (!is_of_session(text)) values.emplace(text.substr(0, text.find('=')), text);
  }
  for (const char* text : {"DOTNET_EnableDiagnostics=0", "LANG=C.UTF-8", "PYTHONDONTWRITEBYTECODE=1",
                           "PYTHONFAULTHANDLER=1", "TMPDIR=.", "TZ=UTC"})
    values[std::string(text, std::strchr(text, '='))] = text;
  values.try_emplace("ERL_AFLAGS", "ERL_AFLAGS=" + std::string{kErlangFlags});
  values.try_emplace("RUST_BACKTRACE", "RUST_BACKTRACE=1");
  values.try_emplace("RUST_LIB_BACKTRACE", "RUST_LIB_BACKTRACE=0");  // for panics only, not for each error
  values.try_emplace("LSAN_OPTIONS", "LSAN_OPTIONS=detect_leaks=0");  // the leak check needs ptrace
  values["PATH"] = "PATH=" + programs_path();
  std::vector<std::string> all;
  for (auto& [name, text] : values) all.push_back(std::move(text));
  return all;
}

pid_t launch(const LaunchOptions& options) {
  if (options.command.empty()) throw ProgramError("there is no program to start");
  std::vector<std::string> command =
      options.environment.empty() ? absolute_arguments(options.command) : options.command;
  const bool renamed = !options.executable.empty() && options.executable != command[0];
  if (!renamed) command[0] = find_program(options.command[0], programs_path().c_str());
  const std::string executable =
      renamed ? padded_image_name(find_program(options.executable, nullptr), command[0]) : command[0];
  std::error_code error;  // the child will fail to enter it
  fs::create_directories(options.folder, error);
  const fs::path folder = fs::absolute(options.folder);
  std::vector<std::string> environment = options.environment.empty() ? make_environment() : options.environment;
  std::vector<sock_filter> filter(options.filter.begin(), options.filter.end());
  const std::vector<char*> arguments = sim::pointers_to(command), variables = sim::pointers_to(environment);
  const std::string files = "/proc/" + std::to_string(getpid()) + "/fd/";
  Child child{.folder = folder.c_str(),
              .files = {files + std::to_string(options.input), files + std::to_string(options.output),
                        files + std::to_string(options.log)},
              .open_files = allow_many_files(),
              .filter = {static_cast<unsigned short>(filter.size()), filter.data()},
              .command = const_cast<char**>(arguments.data()),
              .environment = const_cast<char**>(variables.data()),
              .executable = executable.c_str(),
              .writable = options.writable};
  const SharedReport report;
  const pid_t id = fork_without_files();
  if (id == 0) become_program(child, report.get());
  if (id < 0) throw ProgramError("there are too many processes to start another");
  if (!follow_to_exec(id)) throw refusal(report.get(), options);
  if (renamed) show_image_name(id, command[0]);
  return id;
}

}  // namespace tools::program
