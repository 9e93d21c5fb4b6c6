#include "tools/jobs/repeat_command.hpp"

#include "tools/base/style.hpp"

namespace tools {
namespace {

std::string command(const std::string& program, const std::string& name, const Job& job) {
  return shell_word(program) + " " + name + " " + shell_word(job.scenario->file) + set_flags(*job.scenario) +
         " --seed " + std::to_string(job.seed) + (job.tested.empty() ? "" : " --program " + shell_word(job.tested));
}

}  // namespace

std::string repeat_command(const std::string& program, const Job& job) {
  if (!job.front.empty())
    return shell_word(program) + " maelstrom test --seed " + std::to_string(job.seed) + " " + job.front;
  return command(program, job.mode == Mode::sim ? "run" : "live", job);
}

std::string explain_command(const std::string& program, const Job& job) {
  return command(program, "explain", job);
}

}  // namespace tools
