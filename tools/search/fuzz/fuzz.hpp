// `fuzz`: runs random scenarios and saves those that fail.
#pragma once

#include "tools/base/exit_code.hpp"
#include "tools/search/fuzz/fuzz_options.hpp"

namespace tools {

ExitCode fuzz(const FuzzOptions& options);

}  // namespace tools
