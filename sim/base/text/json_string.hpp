// Writes a text as a JSON string. The functions are inline, so that they are optimised with the writers of traces.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace tools {

inline bool needs_escape(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7F || c == '"' || c == '\\';
}

// `c` needs it.
inline void append_escaped(std::string& out, char c) {
  constexpr std::string_view kHex = "0123456789abcdef";
  const auto byte = static_cast<unsigned char>(c);
  switch (c) {
    case '"':
      out += "\\\"";
      return;
    case '\\':
      out += "\\\\";
      return;
    case '\n':
      out += "\\n";
      return;
    case '\r':
      out += "\\r";
      return;
    case '\t':
      out += "\\t";
      return;
    default:
      break;
  }
  out += "\\u00";
  out += kHex[byte >> 4];
  out += kHex[byte & 15];
}

// Appends so many quotes, and returns the first. Writing between them is much faster than appending each piece.
inline char* append_quotes(std::string& out, std::size_t bytes) {
  out.append(bytes, '"');
  return &out[out.size() - bytes];
}

// Appends `text` (UTF-8) as a JSON string, quotes included.
inline void append_json(std::string& out, std::string_view text) {
  if (std::ranges::none_of(text, [](char c) { return needs_escape(c); })) {
    text.copy(append_quotes(out, text.size() + 2) + 1, text.size());
    return;
  }
  out += '"';
  for (auto at = text.begin(); at != text.end();) {
    const auto special = std::find_if(at, text.end(), [](char c) { return needs_escape(c); });  // inlined
    out += std::string_view{at, special};
    at = special;
    if (at != text.end()) append_escaped(out, *at++);
  }
  out += '"';
}

inline std::string json_string(std::string_view text) {
  std::string out;
  append_json(out, text);
  return out;
}

}  // namespace tools
