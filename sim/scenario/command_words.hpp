// Command lines of programs.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/units.hpp"

namespace sim {

// The words of a command line, at least one. Blanks part them, unless they are in quotes or behind a backslash, as in a
// shell. Nothing else has a meaning: no variable, no pattern.
Parsed<std::vector<std::string>> parse_command(std::string_view text);

inline constexpr std::array kScriptEndings{".py", ".sh", ".js", ".mjs", ".rb", ".pl", ".awk", ".jq"};

}  // namespace sim
