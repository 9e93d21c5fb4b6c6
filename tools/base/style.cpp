#include "tools/base/style.hpp"
#include "sim/scenario/decode.hpp"
#include "tools/base/terminal.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>

namespace tools {
namespace {

// For characters, by the first variable that is set (POSIX, chapter 8.2).
std::string_view locale() {
  for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"})
    if (const std::string_view value = environment_variable(name); !value.empty()) return value;
  return "";
}

bool is_utf8(std::string_view name) {
  return name.find("UTF-8") != std::string_view::npos || name.find("utf8") != std::string_view::npos;
}

}  // namespace

Style Style::of_stdout() {
  const Terminal terminal = Terminal::of(STDOUT_FILENO);
  return {.colour = terminal.colour, .ascii = !is_utf8(locale()), .columns = terminal.columns};
}

std::string set_flags(const sim::Scenario& scenario) {
  std::string flags;
  for (const std::string& assignment : scenario.overrides) flags += " --set " + shell_word(assignment);
  return flags;
}

std::string with_variant(const std::string& name, const sim::Scenario& scenario) {
  return scenario.overrides.empty() ? name : name + " [" + sim::variant_of(scenario) + "]";
}

std::string shell_word(const std::string& word) {
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:@%+,";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string::npos) return word;
  std::string out = "'";
  for (const char c : word) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string padded(const std::string& text, std::size_t width) {
  const auto characters =
      static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; }));
  return text + std::string(width > characters ? width - characters : 1, ' ');
}

}  // namespace tools
