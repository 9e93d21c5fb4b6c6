#include "tools/runs/report/markup_text.hpp"

#include "core/base/text_input.hpp"

namespace tools {
namespace {

std::string escaped(std::string_view character) {
  switch (character.front()) {
    case '&':
      return "&amp;";
    case '<':
      return "&lt;";
    case '>':
      return "&gt;";
    case '"':
      return "&quot;";
    case '\'':
      return "&#39;";
    default:
      return std::string{character};
  }
}

// By the rule `Char` of XML 1.0. `character`: one of UTF-8.
bool is_allowed(std::string_view character) {
  const auto first = static_cast<unsigned char>(character.front());
  return (first >= ' ' || first == '\t' || first == '\n') && character != "\uFFFE" && character != "\uFFFF";
}

}  // namespace

std::string markup_text(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t length = core::utf8_length(text);
    const bool allowed = length > 0 && is_allowed(text.substr(0, length));
    out += allowed ? escaped(text.substr(0, length)) : "\uFFFD";
    text.remove_prefix(length > 0 ? length : 1);
  }
  return out;
}

}  // namespace tools
