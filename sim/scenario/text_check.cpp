#include "sim/scenario/text_check.hpp"

#include <string>
#include <utility>

#include "core/base/text_input.hpp"

namespace sim::yaml {
namespace {

std::string hex(unsigned char byte) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  return {'0', 'x', digits[byte >> 4], digits[byte & 15]};
}

// What is wrong with the character that `rest` begins with; "" if nothing is.
std::string character_problem(std::string_view rest, std::size_t length) {
  const auto byte = static_cast<unsigned char>(rest[0]);
  if (length == 0) return "byte " + hex(byte) + " is not valid UTF-8; save the file as UTF-8 text";
  if (byte == 0) return "a NUL byte; this is not a text file";
  if (byte == '\r') return core::kLoneReturn;
  const bool blank = byte == '\t' || byte == '\n';
  if ((byte < 0x20 && !blank) || byte == 0x7F) return "control character " + hex(byte) + "; this is not a text file";
  return "";
}

}  // namespace

bool is_wide(std::string_view text) {
  return text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF") || text.substr(0, 2).find('\0') != text.npos;
}

std::string text_to_parse(std::string bytes) {
  return is_wide(bytes) ? bytes : core::plain_lines(std::move(bytes));
}

std::optional<Refusal> text_problem(std::string_view text) {
  if (text.size() > kMaxBytes) return Refusal{1, 1, "the file is larger than 32 MiB; no scenario needs that"};
  if (is_wide(text)) return std::nullopt;
  int line = 1, column = 1;
  while (!text.empty()) {
    const std::size_t length = core::utf8_length(text);
    const bool printable = text[0] >= ' ' && text[0] <= '~';
    if (!printable)
      if (std::string problem = character_problem(text, length); !problem.empty())
        return Refusal{line, column, std::move(problem)};
    column += static_cast<int>(length);
    if (text[0] == '\n') ++line, column = 1;
    text.remove_prefix(length);
  }
  return std::nullopt;
}

}  // namespace sim::yaml
