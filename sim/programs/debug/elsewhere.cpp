// In place of this directory on processors other than x86-64.
#include "core/base/bad_input.hpp"
#include "sim/programs/actor/virtual_process.hpp"
#include "sim/programs/debug/breakpoint.hpp"

namespace tools {

std::function<void()> set_breakpoint(const Breakpoint& /*breakpoint*/, const ComputerRun& /*run*/,
                                     Computers& /*computers*/) {
  throw BadInput(virtual_time_problem());
}

}  // namespace tools
