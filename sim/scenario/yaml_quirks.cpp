#include "sim/scenario/yaml_quirks.hpp"

#include <algorithm>
#include <charconv>

#include "core/base/json_scan.hpp"
#include "core/base/text_input.hpp"

namespace sim::yaml {
namespace {

// The ten bits of the \u escape at the start of the text, if it is a surrogate from `first` on.
std::optional<unsigned> surrogate_bits(std::string_view text, unsigned first) {
  unsigned unit = 0;
  if (text.size() >= 6 && text.starts_with("\\u")) std::from_chars(text.data() + 2, text.data() + 6, unit, 16);
  return unit >= first && unit < first + 0x400 ? std::optional{unit - first} : std::nullopt;
}

bool begins_block_scalar(std::string_view line) {
  line = line.substr(0, line.find(" #"));
  line = line.substr(0, line.find_last_not_of(" \t+-0123456789") + 1);
  return line.ends_with(" |") || line.ends_with(" >");
}

}  // namespace

std::size_t length_of_json(std::string_view text) {
  constexpr std::string_view kOutside = "{}[],: \t\r\n0123456789+-.Etruefalsn";
  for (std::size_t at = 0; at < text.size(); at = text[at] == '"' ? core::end_of_json_string(text, at) : at + 1)
    if (text[at] != '"' && kOutside.find(text[at]) == std::string_view::npos) return at;
  return text.size();
}

std::string with_joined_surrogates(std::string_view text) {
  if (text.find("\\u") == std::string_view::npos || length_of_json(text) < text.size()) return std::string{text};
  std::string out;
  while (!text.empty()) {
    const auto high = surrogate_bits(text, 0xD800), low = high ? surrogate_bits(text.substr(6), 0xDC00) : std::nullopt;
    const std::size_t length = low ? 12 : std::min<std::size_t>(text.size(), text.front() == '\\' ? 2 : 1);
    out += low ? "\\U" : text.substr(0, length);
    for (int shift = 28; low && shift >= 0; shift -= 4)
      out += "0123456789ABCDEF"[(0x10000 + (*high << 10 | *low)) >> shift & 15];
    text.remove_prefix(length);
  }
  return out;
}

std::string with_whole_characters(const std::string& scalar) {
  if (scalar.find_first_of("\x85\xA0") == std::string::npos) return scalar;
  std::string out;
  for (std::string_view rest = scalar; !rest.empty();) {
    const std::size_t length = core::utf8_length(rest);
    if (length == 0) out += '\xC2';
    out += rest.substr(0, std::max<std::size_t>(length, 1));
    rest.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

std::string suspect_beginning(std::string_view text, std::size_t most_values) {
  constexpr std::size_t kDeep = 1'000, kMany = 500'000;
  std::string closing, dense;  // what is open at the end, the parser would take for keys
  const auto closed = [&](std::size_t last) {
    return std::string{text.substr(0, last + 1)}.append(closing.rbegin(), closing.rend());
  };
  std::size_t signs = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    const bool opens = c == '[' || c == '{';
    if (opens) closing += c == '[' ? ']' : '}';
    if (closing.size() > kDeep) return closed(at);
    if ((c == ']' || c == '}') && !closing.empty()) closing.pop_back();
    if (!opens && c != ',' && c != '\n') continue;
    ++signs;
    if (signs > kMany && signs > at / 4 && dense.empty()) dense = closed(at);
  }
  return signs > most_values ? dense : "";
}

std::string without_tabs_in_empty_lines(std::string_view text) {
  std::string out;
  std::size_t scalar_beyond = std::string_view::npos;  // lines with more spaces are the text of a block scalar
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    const std::size_t spaces = std::min(line.find_first_not_of(' '), line.size()),
                      blanks = std::min(line.find_first_not_of(" \t"), line.size());
    const bool empty = blanks == line.size() || line[blanks] == '#', in_scalar = spaces > scalar_beyond;
    if (!empty && !in_scalar) scalar_beyond = begins_block_scalar(line) ? spaces : std::string_view::npos;
    const std::size_t dropped = empty && !in_scalar ? blanks : 0;  // as spaces they could continue a block scalar
    out += text.substr(dropped, line.size() + 1 - dropped);
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return out;
}

int line_of_markdown_fence(std::string_view text) {
  if (text.starts_with("```")) return 1;
  const std::size_t at = text.find("\n```");
  return at == std::string_view::npos ? 0 : static_cast<int>(std::ranges::count(text.substr(0, at), '\n')) + 2;
}

int column_of_indenting_tab(std::string_view text, int line) {
  for (; line > 1 && !text.empty(); --line) text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
  const std::size_t tab = text.find_first_not_of(' ');
  return tab != std::string_view::npos && text[tab] == '\t' ? static_cast<int>(tab) + 1 : 0;
}

}  // namespace sim::yaml
