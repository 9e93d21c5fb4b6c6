// The error for a submission that cannot be made to run. It costs only its author points.
#pragma once

#include <stdexcept>

namespace tools {

// what() is for the author.
struct NotStarted : std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace tools
