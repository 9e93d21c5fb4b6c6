#include "core/base/text_input.hpp"

#include <algorithm>
#include <array>
#include <istream>
#include <utility>

namespace core {
namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
constexpr std::size_t kPieceBytes = 1 << 14;

bool continues(unsigned char byte) {
  return (byte & 0xC0) == 0x80;
}

// Empty: nothing is left. It waits for no more bytes than a pipe has.
std::string_view read_piece(std::istream& in, std::array<char, kPieceBytes>& piece) {
  if (!in.get(piece[0])) return {};
  return {piece.data(), 1 + static_cast<std::size_t>(in.readsome(&piece[1], kPieceBytes - 1))};
}

}  // namespace

std::size_t utf8_length(std::string_view text) {
  const auto at = [&](std::size_t i) { return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U; };
  const unsigned first = at(0), second = at(1);
  if (first < 0x80) return text.empty() ? 0 : 1;
  if (first < 0xC2 || first > 0xF4 || !continues(static_cast<unsigned char>(second))) return 0;
  if (first < 0xE0) return 2;
  if ((first == 0xE0 && second < 0xA0) || (first == 0xED && second > 0x9F)) return 0;  // overlong, surrogates
  if (!continues(static_cast<unsigned char>(at(2)))) return 0;
  if (first < 0xF0) return 3;
  if ((first == 0xF0 && second < 0x90) || (first == 0xF4 && second > 0x8F)) return 0;  // overlong, beyond U+10FFFF
  return continues(static_cast<unsigned char>(at(3))) ? 4 : 0;
}

std::string plain_lines(std::string bytes) {
  if (bytes.starts_with(kByteOrderMark)) bytes.erase(0, kByteOrderMark.size());
  if (bytes.find('\r') == std::string::npos) return bytes;
  std::string text;
  text.reserve(bytes.size());
  for (const char byte : bytes) {
    while (byte == '\n' && text.ends_with('\r')) text.pop_back();
    text += byte;
  }
  while (text.ends_with('\r')) text.pop_back();
  return text;
}

std::optional<TextFlaw> flaw_in(std::string_view text) {
  std::size_t line = 1;
  std::optional<TextFlaw> lone_return;  // it counts only in UTF-8
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto byte = static_cast<unsigned char>(text[at]);
    if (byte > '\r' && byte < 0x80) continue;
    const std::size_t length = utf8_length(text.substr(at));
    if (length == 0 || byte == 0) return TextFlaw{line, kNotUtf8};
    if (byte == '\r' && !lone_return) lone_return = {line, kLoneReturn};
    if (byte == '\n') ++line;
    at += length - 1;
  }
  return lone_return;
}

std::optional<std::string> read_bytes(std::istream& in, std::size_t most) {
  std::string bytes;
  std::array<char, kPieceBytes> buffer;
  for (std::string_view piece = read_piece(in, buffer); !piece.empty(); piece = read_piece(in, buffer)) {
    if (bytes.size() + piece.size() > most) return std::nullopt;
    bytes += piece;
  }
  return bytes;
}

std::string read_all(std::istream&& in) {
  return read_bytes(in, SIZE_MAX).value_or("");
}

// False: nothing is left.
bool TextInput::fill() {
  if (at_ < bytes_.size()) return true;
  std::array<char, kPieceBytes> buffer;
  bytes_ = read_piece(in_, buffer);
  at_ = 0;
  return !bytes_.empty();
}

TextInput::Line TextInput::read_line(std::string& line, std::size_t most) {
  line.clear();
  bool is_whole = false;
  while (!is_whole && fill()) {
    const std::size_t end = std::min(bytes_.find('\n', at_), bytes_.size());
    if (line.size() + end - at_ > most) return Line::too_long;
    line.append(bytes_, at_, end - at_);
    is_whole = end < bytes_.size();
    at_ = end + 1;
  }
  if (std::exchange(is_first_line_, false) && line.starts_with(kByteOrderMark)) line.erase(0, kByteOrderMark.size());
  while (line.ends_with('\r')) line.pop_back();
  if (is_whole) return Line::whole;
  return line.empty() ? Line::none : Line::unfinished;
}

}  // namespace core
