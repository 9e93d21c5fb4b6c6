#include "tools/base/inert_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

#include "core/base/text_input.hpp"

namespace tools {
namespace {

std::size_t length_of_style(std::string_view text) {
  for (const std::string_view style : {"\033[0m", "\033[1m", "\033[2m", "\033[31m", "\033[32m", "\033[33m"})
    if (text.starts_with(style)) return style.size();
  return 0;
}

// REQUIRES: it is one character of UTF-8.
unsigned code_point_of(std::string_view character) {
  unsigned code = static_cast<unsigned char>(character.front());
  if (character.size() > 1) code &= 0x7FU >> character.size();
  for (const char next : character.substr(1)) code = code << 6 | (static_cast<unsigned char>(next) & 0x3FU);
  return code;
}

bool is_control(std::string_view character) {
  const unsigned code = code_point_of(character);
  const bool bidirectional = code == 0x61C || code == 0x200E || code == 0x200F || (code >= 0x202A && code <= 0x202E) ||
                             (code >= 0x2066 && code <= 0x2069);
  return code < 0x20 || (code >= 0x7F && code < 0xA0) || bidirectional;
}

// `rest` begins with the second sign of "##[" or "##vso[".
bool is_logging_command(std::string_view before, std::string_view rest) {
  return before.ends_with('#') && (rest.starts_with("#[") || rest.starts_with("#vso["));
}

// "::error file=x::text", but no address such as ::1.
bool is_workflow_command(std::string_view rest) {
  return rest.starts_with("::") && rest.substr(0, rest.find('\n')).find("::", 2) != std::string_view::npos;
}

}  // namespace

std::string inert_text(std::string_view text, Keep keep) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '#'; };
  if (std::ranges::all_of(text, is_plain) && text.find("::") == std::string_view::npos) return std::string{text};
  std::string out;
  out.reserve(text.size());
  for (bool line_is_blank = true; !text.empty();) {
    const std::size_t style = keep == Keep::lines_and_styles && text.front() == '\033' ? length_of_style(text) : 0;
    const std::size_t length = std::max(style, core::utf8_length(text));
    std::string_view shown = length == 0 ? "\uFFFD" : text.substr(0, length);
    if (style == 0 && is_control(shown) && (keep == Keep::nothing || (shown != "\n" && shown != "\t"))) shown = " ";
    if (line_is_blank && is_workflow_command(text)) out += "| ";
    if (shown == "#" && is_logging_command(out, text)) out += ' ';
    // To GitHub, blanks beyond ASCII are blanks, too.
    line_is_blank = shown == "\n" || (line_is_blank && (shown == " " || shown == "\t" || shown.size() > 1));
    out += shown;
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

std::string inert_json(std::string_view json) {
  const auto is_plain = [](unsigned char byte) { return byte < 0x7F && byte != '#'; };
  std::string out;
  while (true) {
    const auto plain = static_cast<std::size_t>(std::ranges::find_if_not(json, is_plain) - json.begin());
    out += json.substr(0, plain);
    json.remove_prefix(plain);
    if (json.empty()) return out;
    const std::string_view character = json.substr(0, std::max<std::size_t>(core::utf8_length(json), 1));
    if (is_control(character) || is_logging_command(out, json)) {
      std::array<char, 12> escape{};
      std::snprintf(escape.data(), escape.size(), "\\u%04x", code_point_of(character));
      out += escape.data();
    } else {
      out += character;
    }
    json.remove_prefix(character.size());
  }
}

}  // namespace tools
