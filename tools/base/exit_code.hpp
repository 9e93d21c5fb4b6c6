// The exit codes of the program.
#pragma once

#include "core/base/bad_input.hpp"

namespace tools {

enum class ExitCode : int {
  held = 0,          // every invariant and expectation
  failed = 1,        // one did not, or two traces differ
  bad_input = 2,     // bad usage, bad files, or results that cannot be written
  uncertain = 3,     // a write was sent, and it is unknown whether it takes effect
  interrupted = 130  // Ctrl-C
};

}  // namespace tools
