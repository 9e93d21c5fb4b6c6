// Fits long texts into narrow places. Widths count characters (UTF-8), not bytes.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tools {

// True if a byte of UTF-8 continues the character before it.
constexpr bool continues_character(char c) {
  return (c & 0xC0) == 0x80;
}

// The number of characters of a text (UTF-8).
std::size_t columns_of(std::string_view text);

// The first `columns` characters of `text`; "…" replaces the last one if the text is longer.
std::string cut(const std::string& text, std::size_t columns);

// A part of each text, around the first character that differs.
std::pair<std::string, std::string> excerpts(const std::string& a, const std::string& b, std::size_t columns);

// Cut into pieces of at most `columns` characters, at blanks where possible.
std::vector<std::string> wrapped(const std::string& text, std::size_t columns);

// `text` (ASCII) with blanks before it.
std::string right_aligned(const std::string& text, std::size_t width);

}  // namespace tools
