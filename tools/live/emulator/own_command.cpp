#include "tools/live/emulator/own_command.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <iterator>
#include <sstream>
#include <vector>

#include "sim/base/text/words.hpp"

namespace tools {

void start_own_command(ChildProcess& process, const std::filesystem::path& place, const OwnCommand& command) {
  std::istringstream line("bellwether " + command.arguments);
  std::vector<std::string> words(std::istream_iterator<std::string>{line}, {});
  const std::vector<char*> argv = sim::pointers_to(words);
  const std::filesystem::path folder = std::filesystem::absolute(place);
  process.start(command.name, [&](int connection) {
    setsid();  // Ctrl-C is for the parent alone
    if (chdir(folder.c_str()) != 0) return;
    setenv("XDG_STATE_HOME", folder.c_str(), 1);
    dup2(command.input.empty() ? connection : open(command.input.c_str(), O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    dup2(open(command.output.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), STDOUT_FILENO);
    dup2(open((command.name + ".log").c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), STDERR_FILENO);
    execv("/proc/self/exe", argv.data());
  });
}

}  // namespace tools
