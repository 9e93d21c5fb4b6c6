#include "tools/base/terminal.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <iostream>

#include "sim/scenario/units.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/line_wrap.hpp"
#include "tools/base/style.hpp"

namespace tools {
namespace {

std::string with_ascii_marks(std::string text) {
  constexpr std::pair<std::string_view, std::string_view> kMarks[] = {
      {"✓", "+"},  {"✗", "x"},   {"·", "-"},   {"…", "..."}, {"→", "->"},
      {"←", "<-"}, {"↔", "<->"}, {"φ", "phi"}, {"µ", "u"},   {"×", "x"}};
  for (const auto& [mark, plain] : kMarks)
    for (std::size_t at = 0; (at = text.find(mark, at)) != std::string::npos;) text.replace(at, mark.size(), plain);
  return text;
}

}  // namespace

Terminal Terminal::of(int descriptor) {
  winsize size{};
  const bool terminal = ioctl(descriptor, TIOCGWINSZ, &size) == 0;
  const bool escapes = terminal && environment_variable("TERM") != "dumb";
  const std::string_view forced = environment_variable("FORCE_COLOR");
  return {.columns = sim::parse_count(environment_variable("COLUMNS")).value.value_or(size.ws_col),
          .escapes = escapes,
          .colour = environment_variable("NO_COLOR").empty() && (forced.empty() ? escapes : forced != "0")};
}

void print_text(std::ostream& out, std::string_view text) {
  const int descriptor = out.rdbuf() == std::cerr.rdbuf() ? STDERR_FILENO : &out == &std::cout ? STDOUT_FILENO : -1;
  std::string shown{text};
  if (isatty(descriptor) != 0 && Style::of_stdout().ascii) shown = with_ascii_marks(shown);
  const std::size_t columns = descriptor < 0 ? 0 : Terminal::of(descriptor).columns;
  const bool styled = descriptor < 0 || Style::of_stdout().colour;
  out << inert_text(columns == 0 ? shown : wrap_lines(shown, columns), styled ? Keep::lines_and_styles : Keep::lines);
}

}  // namespace tools
