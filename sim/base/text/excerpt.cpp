#include "sim/base/text/excerpt.hpp"

#include <algorithm>

namespace tools {
namespace {

std::string excerpt(const std::string& text, std::size_t interesting, std::size_t columns) {
  if (text.size() <= columns || interesting < columns / 2) return cut(text, columns);
  std::size_t from = interesting - columns / 4;
  while (from < text.size() && continues_character(text[from])) ++from;
  return cut("…" + text.substr(from), columns);
}

// The number of bytes in the first `columns` characters of `text`.
std::size_t bytes_of(const std::string& text, std::size_t columns) {
  std::size_t at = 0;
  for (; at < text.size(); ++at)
    if ((text[at] & 0xC0) != 0x80 && columns-- == 0) return at;
  return at;
}

}  // namespace

std::size_t columns_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::count_if(text.begin(), text.end(), [](char c) { return !continues_character(c); }));
}

std::string cut(const std::string& text, std::size_t columns) {
  std::size_t seen = 0, last = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (continues_character(text[i])) continue;
    if (++seen == columns) last = i;
    if (seen > columns) return text.substr(0, last) + "…";
  }
  return text;
}

std::pair<std::string, std::string> excerpts(const std::string& a, const std::string& b, std::size_t columns) {
  const auto apart = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
  const auto interesting = static_cast<std::size_t>(apart);
  return {excerpt(a, interesting, columns), excerpt(b, interesting, columns)};
}

std::vector<std::string> wrapped(const std::string& text, std::size_t columns) {
  std::vector<std::string> out;
  std::string rest = text;
  while (columns_of(rest) > columns) {
    const std::size_t most = bytes_of(rest, columns);
    const std::size_t blank = rest.rfind(' ', most);
    const bool at_blank = blank != std::string::npos && blank > 0;
    out.push_back(rest.substr(0, at_blank ? blank : most));
    rest.erase(0, at_blank ? blank + 1 : most);
  }
  out.push_back(rest);
  return out;
}

std::string right_aligned(const std::string& text, std::size_t width) {
  return std::string(width > text.size() ? width - text.size() : 0, ' ') + text;
}

}  // namespace tools
