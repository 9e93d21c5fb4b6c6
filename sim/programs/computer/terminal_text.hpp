// A line that was written for a terminal, as text.
#pragma once

#include <string>
#include <string_view>

namespace tools::program {

constexpr std::size_t kLongestLogLine = 16 << 10;  // bytes; the rest is cut off

// UTF-8 without colours, and without control characters other than tabs.
std::string plain_text(std::string_view line);

}  // namespace tools::program
