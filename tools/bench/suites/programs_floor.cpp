#include "tools/bench/suites/programs_floor.hpp"

#include <sched.h>

#include <array>
#include <future>
#include <map>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/host_process.hpp"

namespace bench {
namespace {

class PipedProgram {
 public:
  PipedProgram(const std::string& interpreter, const std::string& program)
      : process_{{.words = {interpreter, program},
                  .files = {input_.reader.get(), output_.writer.get(), STDERR_FILENO},
                  .environment = std::vector<std::string>{"PYTHONDONTWRITEBYTECODE=1"}}} {
    output_.writer = {};
  }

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

  tools::program::HostPipe input_, output_;
  tools::program::HostProcess process_;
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
