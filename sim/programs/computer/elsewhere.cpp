// In place of this directory on processors other than x86-64.
#include "core/base/bad_input.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/computer/computers.hpp"

namespace tools {

std::unique_ptr<Computers> make_computers(const ComputerRun& /*run*/) {
  throw BadInput(virtual_time_problem());
}

void check_servers(const sim::Scenario& /*scenario*/) {
  throw BadInput(virtual_time_problem());
}

CommandResult run_command(const std::vector<std::string>& /*words*/, const std::filesystem::path& /*directory*/,
                          const std::function<void()>& /*meanwhile*/) {
  throw BadInput(virtual_time_problem());
}

}  // namespace tools
