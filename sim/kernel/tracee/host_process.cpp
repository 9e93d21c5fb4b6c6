#include "sim/kernel/tracee/host_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"

namespace tools::program {
namespace {

// Returns the copies that the child takes its files from: one of `files` may have the number that is meant for another.
std::vector<Descriptor> hand_over(const std::vector<int>& files, posix_spawn_file_actions_t& actions) {
  const int first_unused = static_cast<int>(files.size());
  std::vector<Descriptor> copies;
  for (int number = 0; const int file : files) {
    const Descriptor& copy = copies.emplace_back(fcntl(file, F_DUPFD_CLOEXEC, first_unused));
    if (file == kDevNull)
      posix_spawn_file_actions_addopen(&actions, number, "/dev/null", number == STDIN_FILENO ? O_RDONLY : O_WRONLY, 0);
    else
      posix_spawn_file_actions_adddup2(&actions, copy.get(), number);
    ++number;
  }
  if (!files.empty()) posix_spawn_file_actions_addclosefrom_np(&actions, first_unused);
  return copies;
}

std::string bytes_waiting_in(const Descriptor& reader) {
  int size = 0;
  if (ioctl(reader.get(), FIONREAD, &size) != 0 || size == 0) return "";
  std::string bytes(static_cast<std::size_t>(size), '\0');
  bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(read(reader.get(), bytes.data(), bytes.size()), 0)));
  return bytes;
}

}  // namespace

HostPipe::HostPipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0)
    throw BadInput("bellwether: there are too many open files to start a process");
  reader = Descriptor{ends[0]};
  writer = Descriptor{ends[1]};
}

HostProcess::HostProcess(HostCommand command) {
  posix_spawn_file_actions_t actions{};
  posix_spawn_file_actions_init(&actions);
  const std::vector<Descriptor> copies = hand_over(command.files, actions);
  if (!command.folder.empty()) posix_spawn_file_actions_addchdir_np(&actions, command.folder.c_str());
  posix_spawnattr_t attributes{};
  posix_spawnattr_init(&attributes);
  if (command.leads_group) posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  const std::string& name = command.words.front();
  const int error = posix_spawnp(&id_, name.c_str(), &actions, &attributes, sim::pointers_to(command.words).data(),
                                 command.environment ? sim::pointers_to(*command.environment).data() : environ);
  posix_spawn_file_actions_destroy(&actions);
  posix_spawnattr_destroy(&attributes);
  if (error != 0) throw BadInput("bellwether: " + name + " cannot be started: " + std::strerror(error));
}

bool HostProcess::collect(const HostPipe& output, const std::function<bool(std::string_view)>& take) const {
  const Descriptor process{static_cast<int>(syscall(SYS_pidfd_open, id_, 0))};
  const int wait_ms = process ? 20 : 2;  // an old kernel has no descriptor that tells of the end
  for (;;) {
    std::array<pollfd, 2> ready{{{output.reader.get(), POLLIN, 0}, {process.get(), POLLIN, 0}}};
    poll(ready.data(), ready.size(), wait_ms);
    const bool ended = has_ended();  // before the reading, so that the last output is not missed
    const bool goes_on = take(bytes_waiting_in(output.reader));
    if (ended || !goes_on) return ended;
  }
}

// The process is not reaped, so that its number still stands for its group.
bool HostProcess::has_ended() const {
  siginfo_t about{};
  return waitid(P_PID, static_cast<id_t>(id_), &about, WEXITED | WNOHANG | WNOWAIT) != 0 || about.si_pid != 0;
}

int HostProcess::end() {
  if (id_ == 0) return -1;
  kill(-id_, SIGKILL);
  kill(id_, SIGKILL);  // it may be in another group
  return wait();
}

int HostProcess::wait() {
  const pid_t id = std::exchange(id_, 0);
  int status = -1;
  while (id != 0 && waitpid(id, &status, 0) < 0 && errno == EINTR) kill(id, SIGTERM);
  return status;
}

int exit_code_of(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

}  // namespace tools::program
