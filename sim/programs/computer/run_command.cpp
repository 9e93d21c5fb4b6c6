// See computers.hpp.
#include <fcntl.h>
#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <chrono>
#include <csignal>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/descriptor.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/computer/computers.hpp"

namespace tools {
namespace {

constexpr int kNotStarted = 127;

// It leads a group, all of which ends with this object.
class Child {
 public:
  Child(std::vector<std::string> words, const std::string& directory, int output) {
    const std::string path = "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(output);
    std::vector<char*> arguments(words.size() + 1);
    std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
    id_ = program::fork_without_files();
    if (id_ < 0) throw BadInput("bellwether: there are too many processes to start another");
    if (id_ > 0) return;
    setpgid(0, 0);
    for (const int number : {0, 1, 2}) {
      syscall(SYS_close, number);
      syscall(SYS_open, number == 0 ? "/dev/null" : path.c_str(), number == 0 ? O_RDONLY : O_WRONLY);
    }
    if (chdir(directory.c_str()) == 0) execv(arguments[0], arguments.data());
    _exit(kNotStarted);
  }
  ~Child() {
    kill(-id_, SIGKILL), kill(id_, SIGKILL);
    waitpid(id_, nullptr, 0);
  }
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  [[nodiscard]] std::optional<int> code() const {
    siginfo_t end{};
    if (waitid(P_PID, static_cast<id_t>(id_), &end, WEXITED | WNOHANG | WNOWAIT) != 0 || end.si_pid == 0)
      return std::nullopt;
    return end.si_status + (end.si_code == CLD_EXITED ? 0 : 128);
  }

 private:
  pid_t id_;
};

}  // namespace

CommandResult run_command(const std::vector<std::string>& words, const std::filesystem::path& directory,
                          const std::function<void()>& meanwhile) try {
  constexpr std::size_t kMostOutput = 1 << 20;
  std::vector<std::string> command = words;
  command[0] = program::find_program(words[0], std::getenv("PATH"));
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) != 0) throw ProgramError("there are too many open files");
  const program::Descriptor reader{ends[0]}, writer{ends[1]};
  const Child child{command, directory, writer.get()};
  std::string output, buffer(kMostOutput, '\0');
  for (const auto end = std::chrono::steady_clock::now() + std::chrono::minutes{1};
       std::chrono::steady_clock::now() < end; meanwhile()) {
    pollfd readable{reader.get(), POLLIN, 0};
    poll(&readable, 1, 2);
    const std::optional<int> code = child.code();
    const ssize_t size = read(reader.get(), buffer.data(), buffer.size());
    if (size > 0 && output.size() < kMostOutput) output.append(buffer, 0, static_cast<std::size_t>(size));
    if (code == kNotStarted && output.empty())
      throw ProgramError(
          words[0] +
          " cannot be started; it must be executable, and a script needs a first line such as #!/usr/bin/env python3");
    if (code) return {*code, output};
  }
  throw ProgramError(words[0] + " has not ended within a minute; it gets no input, and must not wait for any");
} catch (const ProgramError& error) {
  throw BadInput("bellwether: expect.command: " + std::string{error.what()});
}

}  // namespace tools
