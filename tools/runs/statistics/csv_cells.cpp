#include "tools/runs/statistics/csv_cells.hpp"

#include <string_view>

#include "tools/base/inert_text.hpp"

namespace tools {
namespace {

// Also with apostrophes before it, so that a text that has its own keeps them.
bool looks_like_formula(const std::string& text) {
  const std::size_t first = text.find_first_not_of("' ");
  const bool number = text.starts_with('-') && text.size() > 1 && text.find_first_not_of("0123456789.", 1) == text.npos;
  return first != text.npos && std::string_view{"=+-@\t\r"}.find(text[first]) != std::string_view::npos && !number;
}

std::string csv_field(const std::string& cell) {
  std::string text = inert_text(cell);
  if (looks_like_formula(text)) text.insert(0, 1, '\'');
  if (text.find_first_of(",;\t\"\r\n") == std::string::npos) return text;
  std::string out = "\"";
  for (const char c : text) out.append(c == '"' ? 2 : 1, c);
  return out + '"';
}

}  // namespace

std::string csv_row(const std::vector<std::string>& cells) {
  std::string line;
  for (const std::string& cell : cells) line += csv_field(cell) + ',';
  line.back() = '\n';
  return line;
}

std::string text_of_cell(const std::string& cell) {
  return cell.starts_with('\'') && looks_like_formula(cell.substr(1)) ? cell.substr(1) : cell;
}

}  // namespace tools
