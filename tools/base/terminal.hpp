// Text for people, as their terminal can show it.
#pragma once

#include <cstdlib>
#include <ostream>
#include <string_view>

namespace tools {

// "" if it is not set.
inline std::string_view environment_variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

struct Terminal {
  std::size_t columns = 0;  // COLUMNS, or else the terminal's width; 0: lines may have any length
  bool escapes = false;     // a terminal, and TERM is not "dumb"
  bool colour = false;      // as `escapes`, unless NO_COLOR or else FORCE_COLOR is set

  static Terminal of(int descriptor);
};

// Writes whole lines of prose, as inert_text(). For std::cout and std::cerr they are wrapped to the terminal's width,
// and have only ASCII marks if it knows no UTF-8.
void print_text(std::ostream& out, std::string_view text);

}  // namespace tools
