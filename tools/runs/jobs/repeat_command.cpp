#include "tools/runs/jobs/repeat_command.hpp"

#include "sim/scenario/servers.hpp"
#include "tools/base/style.hpp"

namespace tools {
namespace {

std::string arguments(const std::string& name, const Job& job, const std::string& seeds = "") {
  return name + " " + shell_word(job.scenario->file) + set_flags(*job.scenario) +
         (seeds.empty() ? " --seed " + std::to_string(job.seed) : " --seeds " + seeds) +
         (job.tested.empty() ? "" : " --program " + shell_word(job.tested));
}

}  // namespace

std::string repeat_command(const std::string& program, const Job& job) {
  return shell_word(program) + " " + repeat_arguments(job);
}

std::string repeat_arguments(const Job& job) {
  if (!job.front.empty()) return "maelstrom test --seed " + std::to_string(job.seed) + " " + job.front;
  return arguments(job.mode == Mode::sim ? "run" : "live", job);
}

std::string explain_command(const std::string& program, const Job& job) {
  return shell_word(program) + " " + arguments("explain", job);
}

std::string debug_command(const std::string& program, const Job& job) {
  return shell_word(program) + " " + arguments("debug", job);
}

bool can_be_confirmed_live(const sim::Scenario& scenario) {
  return static_cast<bool>(scenario.servers);
}

std::string confirm_command(const std::string& program, const Job& job) {
  return shell_word(program) + " " + arguments("live", job, "1..5");
}

}  // namespace tools
