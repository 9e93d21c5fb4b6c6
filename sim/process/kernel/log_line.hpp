#pragma once

#include <string>

#include "core/base/time.hpp"

namespace tools::program {

// On stderr.
struct LogLine {
  core::Instant at;  // by the program's clock, up to 100 us late
  std::string text;
};

}  // namespace tools::program
