// Kernel AIO. io_submit() does all the work, and returns when the disk has synced what it has to.
#pragma once

#include "sim/process/kernel/calls.hpp"

namespace tools::program {

Handler create_context, destroy_context, submit_requests, take_completions, cancel_request;

}  // namespace tools::program
