#include "tools/programs/grade/build_step.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>

#include "sim/history/wire.hpp"
#include "sim/process/tracee/descriptor.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/programs/grade/not_started.hpp"

namespace tools {
namespace {

pid_t spawn_build(std::string command, const std::filesystem::path& folder, int output) {
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) posix_spawn_file_actions_adddup2(&files, output, stream);
  posix_spawn_file_actions_addchdir_np(&files, folder.c_str());
  posix_spawnattr_t own_group{};
  posix_spawnattr_init(&own_group);
  posix_spawnattr_setflags(&own_group, POSIX_SPAWN_SETPGROUP);
  std::string shell = "/bin/sh", flag = "-c";
  const std::array<char*, 4> words{shell.data(), flag.data(), command.data(), nullptr};
  pid_t child = 0;
  const int failed = posix_spawn(&child, words[0], &files, &own_group, words.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&own_group);
  if (failed != 0) throw BadInput("bellwether: /bin/sh cannot be started for the rubric's `build`");
  return child;
}

// It is not reaped, so that its number still stands for its group.
bool has_exited(pid_t child) {
  siginfo_t about{};
  return waitid(P_PID, static_cast<id_t>(child), &about, WEXITED | WNOHANG | WNOWAIT) != 0 || about.si_pid != 0;
}

// False: there was nothing to read.
bool read_more(int output, int wait_ms, std::string& end_of_output) {
  constexpr std::size_t kKept = 1'500;
  std::array<char, 1 << 16> piece{};
  pollfd ready{output, POLLIN, 0};
  const ssize_t size = poll(&ready, 1, wait_ms) > 0 ? read(output, piece.data(), piece.size()) : 0;
  if (size > 0) end_of_output.append(piece.data(), static_cast<std::size_t>(size));
  if (end_of_output.size() > kKept) end_of_output.replace(0, end_of_output.size() - kKept + 3, "...");
  return size > 0;
}

}  // namespace

void run_build(const std::string& command, const std::filesystem::path& folder, core::Duration limit) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw BadInput("bellwether: there are too many open files to build");
  const program::Descriptor output{ends[0]}, of_child{ends[1]};
  const pid_t child = spawn_build(command, folder, of_child.get());
  const TimeLimit clock{limit};
  std::string said;
  while (!has_exited(child) && !interrupted()) read_more(output.get(), 20, said);
  const bool ended = has_exited(child);
  kill(-child, SIGKILL);
  int status = 0;
  waitpid(child, &status, 0);
  if (ended && status == 0) return;
  read_more(output.get(), 0, said);
  said.erase(said.find_last_not_of('\n') + 1);
  throw NotStarted("`" + command + (ended ? "` failed" : "` took more than " + sim::show(limit)) +
                   (said.empty() ? "" : ":\n" + as_utf8(said)));
}

}  // namespace tools
