// One lamp of the group's traffic lights, as a process of its own.
#pragma once

#include "tools/base/exit_code.hpp"
#include "tools/live/client/client_options.hpp"

namespace tools {

// Runs until it is stopped, or the group has no such lamp. REQUIRES: options.lamp.
ExitCode run_light(const ClientOptions& options);

}  // namespace tools
