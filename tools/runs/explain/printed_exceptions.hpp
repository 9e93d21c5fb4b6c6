// The uncaught exceptions before a violation. A process goes on when one has ended only a thread or a handler.
#pragma once

#include "tools/runs/explain/branches.hpp"

namespace tools {

// For the first few different ones, the lines with the message and with the place.
Branch printed_exceptions(const CausalGraph& graph, core::Instant until);

}  // namespace tools
