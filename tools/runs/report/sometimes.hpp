// How often the patterns of `observe.sometimes` have matched in many runs.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/base/style.hpp"

namespace tools {

// A line for each. `tested`: for each rule, the runs in which it has judged something.
std::string sometimes_text(const std::map<std::string, std::uint64_t>& tested, std::uint64_t runs,
                           const std::string& indent, const Style& style);

}  // namespace tools
