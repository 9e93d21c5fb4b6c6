// The error for what a user has given: a file, a directory, an address, an option.
#pragma once

#include <stdexcept>

namespace tools {

// The user must change something. what() says where, what, and what to do.
struct BadInput : std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace tools
