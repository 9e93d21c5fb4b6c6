#include "tools/bench/suites/programs_floor.hpp"

#include <fcntl.h>
#include <sched.h>
#include <spawn.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <future>
#include <map>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/descriptor.hpp"

namespace bench {
namespace {

struct PlainPipe {
  PlainPipe() {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) throw tools::BadInput("cannot make a pipe");
    reader = tools::program::Descriptor{ends[0]};
    writer = tools::program::Descriptor{ends[1]};
  }
  tools::program::Descriptor reader, writer;
};

class PipedProgram {
 public:
  PipedProgram(std::string interpreter, std::string program) {
    posix_spawn_file_actions_t files{};
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, input_.reader.get(), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&files, output_.writer.get(), STDOUT_FILENO);
    std::string no_files = "PYTHONDONTWRITEBYTECODE=1";
    const std::array<char*, 3> words{interpreter.data(), program.data(), nullptr}, variables{no_files.data()};
    const int failed = posix_spawn(&id_, words[0], &files, nullptr, words.data(), variables.data());
    posix_spawn_file_actions_destroy(&files);
    output_.writer = {};
    if (failed != 0) throw tools::BadInput("cannot start " + interpreter);
  }
  ~PipedProgram() {
    kill(id_, SIGKILL);
    waitpid(id_, nullptr, 0);
  }
  PipedProgram(const PipedProgram&) = delete;
  PipedProgram& operator=(const PipedProgram&) = delete;

  void give(const InputLine& line) {
    if (write(input_.writer.get(), line.text.data(), line.text.size()) < 0)
      throw tools::BadInput("the input cannot be written");
    if (line.request) return await_answer();
    sched_yield();
  }

 private:
  void await_answer() {
    for (std::string text; text.find(R"("c1")") == std::string::npos;) {
      const ssize_t size = read(output_.reader.get(), buffer_.data(), buffer_.size());
      if (size <= 0) throw tools::BadInput("without the simulator, a request got no answer");
      text.append(buffer_.data(), static_cast<std::size_t>(size));
    }
  }

  PlainPipe input_, output_;
  pid_t id_ = 0;
  std::array<char, 1 << 16> buffer_{};
};

}  // namespace

// In a new thread, so that the caller keeps its cores.
void run_over_pipes(const std::string& interpreter, const std::string& program, const std::vector<InputLine>& lines) {
  std::async(std::launch::async, [&] {
    cpu_set_t core{};
    CPU_SET(static_cast<std::size_t>(sched_getcpu()), &core);
    sched_setaffinity(0, sizeof core, &core);
    std::map<std::size_t, PipedProgram> nodes;
    for (const InputLine& line : lines) nodes.try_emplace(line.node, interpreter, program).first->second.give(line);
  }).get();
}

}  // namespace bench
