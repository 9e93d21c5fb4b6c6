// Breaks long lines between their words.
#pragma once

#include <string>
#include <string_view>

namespace tools {

// `text` is UTF-8 and may have colours. A line goes on below its last column, a command after a backslash, so that it
// can be copied. Words are never cut, and a quoted line with a caret below it stays as it is.
std::string wrap_lines(std::string_view text, std::size_t columns);

}  // namespace tools
