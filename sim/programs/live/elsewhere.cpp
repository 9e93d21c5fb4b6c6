// In place of this directory on processors other than x86-64.
#include "core/base/bad_input.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/live/live_computers.hpp"

namespace tools::live {

Abilities leave_host() {
  throw BadInput(virtual_time_problem());
}

std::unique_ptr<Computers> make_live_computers(const ComputerRun& run, const Abilities& /*abilities*/) {
  return make_computers(run);
}

}  // namespace tools::live
