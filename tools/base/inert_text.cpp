#include "tools/base/inert_text.hpp"

#include <algorithm>

#include "sim/scenario/text_check.hpp"

namespace tools {
namespace {

std::size_t length_of_style(std::string_view text) {
  for (const std::string_view style : {"\033[0m", "\033[1m", "\033[2m", "\033[31m", "\033[32m", "\033[33m"})
    if (text.starts_with(style)) return style.size();
  return 0;
}

bool is_control(std::string_view character) {
  const auto first = static_cast<unsigned char>(character.front()), last = static_cast<unsigned char>(character.back());
  return first < 0x20 || first == 0x7F || (first == 0xC2 && last < 0xA0);
}

// "::error file=x::text", but no address such as ::1.
bool is_workflow_command(std::string_view rest) {
  return rest.starts_with("::") && rest.substr(0, rest.find('\n')).find("::", 2) != std::string_view::npos;
}

}  // namespace

std::string inert_text(std::string_view text, Keep keep) {
  std::string out;
  out.reserve(text.size());
  for (bool line_is_blank = true; !text.empty();) {
    const std::size_t style = keep == Keep::lines_and_styles && text.front() == '\033' ? length_of_style(text) : 0;
    const std::size_t length = std::max(style, sim::yaml::utf8_length(text));
    std::string_view shown = length == 0 ? "\uFFFD" : text.substr(0, length);
    if (style == 0 && is_control(shown) && (keep == Keep::nothing || (shown != "\n" && shown != "\t"))) shown = " ";
    if (line_is_blank && is_workflow_command(text)) out += "| ";
    if (shown == "#" && out.ends_with('#') && (text.starts_with("#[") || text.starts_with("#vso["))) out += ' ';
    // To GitHub, blanks beyond ASCII are blanks, too.
    line_is_blank = shown == "\n" || (line_is_blank && (shown == " " || shown == "\t" || shown.size() > 1));
    out += shown;
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

}  // namespace tools
