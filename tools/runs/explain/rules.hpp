// The rule that a violation breaks, in a sentence.
#pragma once

#include <string>

namespace tools {

// `name`: an invariant, `check` for a failed check of the program, or an expectation of the scenario file.
std::string rule_of(const std::string& name);

}  // namespace tools
