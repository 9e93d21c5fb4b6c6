#pragma once

#include <stdexcept>

namespace tools {

// The program cannot be started. what() is a sentence that tells why and what to do.
class ProgramError : public std::runtime_error {
  using std::runtime_error::runtime_error;
};

}  // namespace tools
