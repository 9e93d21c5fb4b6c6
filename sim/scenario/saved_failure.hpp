// The heading by which a file is known as a failure that `fuzz` or `shrink` has saved.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/scenario.hpp"

namespace sim {

// The RULE of a comment "# Fails by RULE: ..." above the keys; "": there is none.
std::string rule_in_heading(std::string_view text);

// Releases up to 0.6.0 saved failures that rely on other defaults for their loads. Later ones state all that they need,
// and those of programs and servers have `expect.overtime`.
inline bool has_defaults_of_saved_failure(const Scenario& scenario) {
  return !scenario.saved_failure.empty() && !scenario.expect.overtime;
}

}  // namespace sim
