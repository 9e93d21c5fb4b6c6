// Who and where a server is: an ordinary user on a small machine with the node's name, whoever runs the simulation.
#pragma once

#include "sim/process/kernel/calls.hpp"

namespace tools::program {

CallStep forbid;   // it takes privileges
CallStep succeed;  // and do nothing
CallStep name_machine, describe_machine, user_id, three_ids, limit_files, share_with_machine, sleep_coarsely,
    yield_coarsely;

}  // namespace tools::program
