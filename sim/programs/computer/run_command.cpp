// See computers.hpp.
#include <fcntl.h>
#include <sys/syscall.h>

#include <chrono>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "sim/kernel/tracee/host_process.hpp"
#include "sim/kernel/tracee/launch.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/computer/computers.hpp"

namespace tools {
namespace {

constexpr int kNotStarted = 127;

// The child leads a group. posix_spawn() would give it a copy of all files until its exec; see fork_without_files().
pid_t start_beside_runs(std::vector<std::string> words, const std::string& directory, int output) {
  const std::string path = "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(output);
  const std::vector<char*> arguments = sim::pointers_to(words);
  const pid_t id = program::fork_without_files();
  if (id < 0) throw BadInput("bellwether: there are too many processes to start another");
  if (id > 0) return id;
  setpgid(0, 0);
  for (const int number : {0, 1, 2}) {
    syscall(SYS_close, number);
    syscall(SYS_open, number == 0 ? "/dev/null" : path.c_str(), number == 0 ? O_RDONLY : O_WRONLY);
  }
  if (chdir(directory.c_str()) == 0) execv(arguments[0], arguments.data());
  _exit(kNotStarted);
}

}  // namespace

CommandResult run_command(const std::vector<std::string>& words, const std::filesystem::path& directory,
                          const std::function<void()>& meanwhile) try {
  constexpr std::size_t kMostOutput = 1 << 20;
  std::vector<std::string> command = words;
  command[0] = program::find_program(words[0], std::getenv("PATH"));
  const program::HostPipe pipe;
  program::HostProcess process{start_beside_runs(command, directory, pipe.writer.get())};
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes{1};
  std::string output;
  const bool has_ended = process.collect(pipe, [&](std::string_view more) {
    if (output.size() < kMostOutput) output += more;
    meanwhile();
    return std::chrono::steady_clock::now() < deadline;
  });
  if (!has_ended)
    throw ProgramError(words[0] + " has not ended within a minute; it gets no input, and must not wait for any");
  const int code = program::exit_code_of(process.end());
  if (code == kNotStarted && output.empty())
    throw ProgramError(
        words[0] +
        " cannot be started; it must be executable, and a script needs a first line such as #!/usr/bin/env python3");
  return {code, output};
} catch (const ProgramError& error) {
  throw BadInput("bellwether: expect.command: " + std::string{error.what()});
}

}  // namespace tools
