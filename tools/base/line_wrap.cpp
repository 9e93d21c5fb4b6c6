#include "tools/base/line_wrap.hpp"

#include <algorithm>

namespace tools {
namespace {

std::size_t shown_width(std::string_view text) {
  std::size_t width = 0;
  bool escape = false;
  for (const char c : text) {
    if (!escape && c != '\033' && (c & 0xC0) != 0x80) ++width;
    escape = c == '\033' || (escape && c != 'm');
  }
  return width;
}

std::size_t after_blanks(std::string_view line, std::size_t from) {
  return std::min(line.find_first_not_of(' ', from), line.size());
}

bool is_command(std::string_view line) {
  line.remove_prefix(after_blanks(line, 0));
  return line.starts_with("repeat: ") || line.starts_with("explain: ") || line.starts_with("again  ");
}

// Columns have at least two blanks between them.
std::size_t hanging_indent(std::string_view line, std::size_t most) {
  const std::size_t first = after_blanks(line, 0);
  std::size_t indent = first == 0 ? 0 : first + 2;
  for (std::size_t at = first; (at = line.find("  ", at)) != std::string_view::npos;) {
    at = after_blanks(line, at);
    const std::size_t column = shown_width(line.substr(0, at));
    if (column > most) return std::min(std::max(indent, first + 4), most);
    indent = column;
  }
  return std::min(indent, most);
}

// In a command, what is quoted is one word.
std::size_t end_of_word(std::string_view line, std::size_t at, bool command) {
  for (bool quoted = false; at < line.size() && (quoted || line[at] != ' '); ++at) {
    if (command && line[at] == '\'') quoted = !quoted;
    if (command && !quoted && line.substr(at).starts_with("\\'")) ++at;
  }
  return at;
}

std::string wrap_line(std::string_view line, std::size_t columns) {
  const bool command = is_command(line);
  const std::string_view mark = command ? " \\" : "";
  const std::size_t indent = hanging_indent(line, columns / 2);
  std::string out;
  for (std::size_t at = 0, used = 0; after_blanks(line, at) < line.size();) {
    const std::size_t word = after_blanks(line, at), end = end_of_word(line, word, command);
    const std::size_t width = shown_width(line.substr(word, end - word));
    std::size_t blanks = word - at;
    if (used + blanks + width + mark.size() > columns) {
      if (used > 0) (out += mark) += '\n';
      used = 0;
      blanks = std::min(indent, columns - std::min(columns, width + mark.size()));
    }
    out.append(blanks, ' ').append(line.substr(word, end - word));
    used += blanks + width;
    at = end;
  }
  return out;
}

bool begins_with_caret(std::string_view text) {
  return text.substr(after_blanks(text, 0)).starts_with('^');
}

}  // namespace

std::string wrap_lines(std::string_view text, std::size_t columns) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n')), feed = text.substr(line.size(), 1);
    text.remove_prefix(line.size() + feed.size());
    const bool stays = shown_width(line) <= columns || begins_with_caret(line) || begins_with_caret(text);
    (out += stays ? std::string{line} : wrap_line(line, columns)) += feed;
  }
  return out;
}

}  // namespace tools
