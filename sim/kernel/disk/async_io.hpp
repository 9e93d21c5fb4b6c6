// Kernel AIO. io_submit() returns at once, when it has copied the bytes from or to the cache. A write or sync is
// complete after the disk's latency, and only then has made anything durable.
#pragma once

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

Handler create_context, destroy_context, submit_requests, take_completions, cancel_request;

// Completes the first request, if that is due. False: it is not.
bool complete_due_request(Machine& machine);

}  // namespace tools::program
