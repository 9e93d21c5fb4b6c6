#include "tools/runs/trace/json_line.hpp"

#include <algorithm>

namespace tools {
namespace {

bool needs_escape(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7F || c == '"' || c == '\\';
}

// `c` needs it.
void append_escaped(std::string& out, char c) {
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

}  // namespace

void append_json(std::string& out, std::string_view text) {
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

JsonLine& JsonLine::texts(std::string_view name, const std::vector<std::string>& values) {
  key(name);
  out_ += '[';
  for (const std::string& value : values) {
    if (&value != values.data()) out_ += ',';
    append_json(out_, value);
  }
  out_ += ']';
  return *this;
}

}  // namespace tools
