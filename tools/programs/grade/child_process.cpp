#include "tools/programs/grade/child_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>

#include "sim/judge/histories/wire.hpp"
#include "sim/kernel/tracee/descriptor.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {
namespace {

std::vector<char*> list_for_exec(std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (std::string& text : texts) pointers.push_back(text.data());
  pointers.push_back(nullptr);
  return pointers;
}

std::vector<std::string> environment_with(const std::vector<std::string>& variables) {
  std::vector<std::string> all = variables;
  for (char** own = environ; *own != nullptr; ++own) {
    const std::string_view text = *own, name = text.substr(0, text.find('=') + 1);
    if (std::ranges::none_of(variables, [&](const std::string& one) { return one.starts_with(name); }))
      all.emplace_back(text);
  }
  return all;
}

pid_t spawn_child(ChildCommand& command, int output) {
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) posix_spawn_file_actions_adddup2(&files, output, stream);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  if (command.drops_stdout) posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  const int first_unused = STDERR_FILENO + 1 + static_cast<int>(command.files.size());
  std::vector<program::Descriptor> out_of_the_way;  // one of them may have the number that is meant for another
  int number = STDERR_FILENO;
  for (const int file : command.files) {
    out_of_the_way.emplace_back(fcntl(file, F_DUPFD_CLOEXEC, first_unused));
    posix_spawn_file_actions_adddup2(&files, out_of_the_way.back().get(), ++number);
  }
  posix_spawn_file_actions_addclosefrom_np(&files, first_unused);  // the results are open
  if (!command.folder.empty()) posix_spawn_file_actions_addchdir_np(&files, command.folder.c_str());
  posix_spawnattr_t own_group{};
  posix_spawnattr_init(&own_group);
  posix_spawnattr_setflags(&own_group, POSIX_SPAWN_SETPGROUP);
  std::vector<std::string> variables = environment_with(command.variables);
  pid_t child = 0;
  const int failed = posix_spawn(&child, command.words.front().c_str(), &files, &own_group,
                                 list_for_exec(command.words).data(), list_for_exec(variables).data());
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&own_group);
  if (failed != 0)
    throw BadInput("bellwether: " + command.words.front() + " cannot be started: " + std::strerror(failed));
  return child;
}

// It is not reaped, so that its number still stands for its group.
bool has_exited(pid_t child) {
  siginfo_t about{};
  return waitid(P_PID, static_cast<id_t>(child), &about, WEXITED | WNOHANG | WNOWAIT) != 0 || about.si_pid != 0;
}

// Waits no longer once `process` has ended; on a kernel that gives no such descriptor, for all of `wait_ms`.
void read_more(int output, int process, int wait_ms, std::string& end_of_output) {
  std::array<char, 1 << 16> piece{};
  std::array<pollfd, 2> ready{{{output, POLLIN, 0}, {process, POLLIN, 0}}};
  if (poll(ready.data(), ready.size(), wait_ms) <= 0 || ready[0].revents == 0) return;
  const ssize_t size = read(output, piece.data(), piece.size());
  if (size > 0) end_of_output.append(piece.data(), static_cast<std::size_t>(size));
  if (end_of_output.size() > piece.size()) end_of_output.erase(0, end_of_output.size() - piece.size());
}

}  // namespace

ChildEnd run_child(ChildCommand command, core::Duration limit) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    throw BadInput("bellwether: there are too many open files to start a process");
  const program::Descriptor output{ends[0]}, of_child{ends[1]};
  const pid_t child = spawn_child(command, of_child.get());
  const program::Descriptor process{static_cast<int>(syscall(SYS_pidfd_open, child, 0))};
  const TimeLimit clock{limit};
  ChildEnd end;
  while (!has_exited(child) && !interrupted()) read_more(output.get(), process.get(), 20, end.output);
  end.by_itself = has_exited(child);
  kill(-child, SIGKILL);
  kill(child, SIGKILL);  // it may have left its group
  waitpid(child, &end.status, 0);
  read_more(output.get(), -1, 0, end.output);
  return end;
}

std::string last_words(const ChildEnd& end) {
  constexpr std::size_t kMostShown = 1'500;
  std::string said = end.output.substr(0, end.output.find_last_not_of('\n') + 1);
  if (said.size() > kMostShown) said.replace(0, said.size() - kMostShown + 3, "...");
  return said.empty() ? "" : ":\n" + as_utf8(said);
}

}  // namespace tools
