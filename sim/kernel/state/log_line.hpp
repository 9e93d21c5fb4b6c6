#pragma once

#include <functional>
#include <string>

#include "core/base/time.hpp"

namespace tools::program {

// On stderr.
struct LogLine {
  core::Instant at;  // by the program's clock, up to 100 us late
  std::string text;
};

// Holds the threads of a machine after a line on which a fault may strike.
struct LineTrigger {
  std::function<bool(std::string_view line)> awaits;
  bool holds = false;  // until its owner clears it
};

}  // namespace tools::program
