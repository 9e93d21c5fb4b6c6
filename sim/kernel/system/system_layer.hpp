// Who and where a server is: an ordinary user on a small machine with the node's name, whoever runs the simulation.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// system_layer.cpp
CallStep forbid;   // it takes privileges
CallStep succeed;  // and do nothing
CallStep name_machine, describe_machine, read_clock_state, sleep_coarsely, yield_coarsely;

// user_calls.cpp
CallStep user_id, three_ids, keep_ids, list_groups, read_capabilities, change_limit, get_nice, set_nice, set_policy;
rlimit limit_of(const Process& process, int resource);

}  // namespace tools::program
