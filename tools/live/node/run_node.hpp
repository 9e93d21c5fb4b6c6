// `node`: runs a member of a live group, with the city, the status page and printed events as its extensions.
#pragma once

#include "net/member/node_options.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

// Runs until a signal stops the node (held, or interrupted by Ctrl-C), or it cannot go on (failed).
ExitCode run_node(const NodeOptions& options);

}  // namespace tools
