#include "core/base/text_input.hpp"

#include <algorithm>
#include <array>
#include <istream>
#include <utility>

namespace core {
namespace {

constexpr std::size_t kLongestMark = 4;

std::string utf8_of(std::uint32_t point) {
  if (point < 0x80) return {static_cast<char>(point)};
  if (point > 0x10FFFF) return "\xFF";
  const unsigned following = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  std::string bytes(1, static_cast<char>((0xFF80U >> following | point >> 6 * following) & 0xFFU));
  for (unsigned i = following; i-- > 0;) bytes += static_cast<char>(0x80U | (point >> 6 * i & 0x3FU));
  return bytes;
}

}  // namespace

// By section 5.2 of YAML 1.2: without a mark, the first character is taken to be ASCII.
void TextDecoder::choose_encoding() {
  using namespace std::string_view_literals;
  struct Encoding {
    std::string_view begin;  // '?' stands for any ASCII character
    std::size_t unit, mark;
    bool big_endian;
  };
  constexpr std::array<Encoding, 10> kEncodings{{{"\0\0\xFE\xFF"sv, 4, 4, true},
                                                 {"\xFF\xFE\0\0"sv, 4, 4, false},
                                                 {"\0\0\0?"sv, 4, 0, true},
                                                 {"?\0\0\0"sv, 4, 0, false},
                                                 {"\xFE\xFF", 2, 2, true},
                                                 {"\xFF\xFE", 2, 2, false},
                                                 {"\0?"sv, 2, 0, true},
                                                 {"?\0"sv, 2, 0, false},
                                                 {"\xEF\xBB\xBF", 1, 3, false},
                                                 {"", 1, 0, false}}};
  const auto fits = [](char wanted, char c) { return wanted == '?' ? c != 0 && (c & 0x80) == 0 : c == wanted; };
  const Encoding& found = *std::ranges::find_if(kEncodings, [&](const Encoding& one) {
    return std::ranges::equal(one.begin, std::string_view{waiting_}.substr(0, one.begin.size()), fits);
  });
  unit_ = found.unit;
  big_endian_ = found.big_endian;
  waiting_.erase(0, found.mark);
}

void TextDecoder::add(std::string_view bytes, std::string& out) {
  if (unit_ == 0) {
    const std::string_view first = bytes.substr(0, kLongestMark - waiting_.size());
    waiting_ += first;
    bytes.remove_prefix(first.size());
    if (waiting_.size() < kLongestMark) return;
    choose_encoding();
    decode(std::exchange(waiting_, {}), out);
  }
  decode(bytes, out);
}

void TextDecoder::finish(std::string& out) {
  if (unit_ == 0) {
    choose_encoding();
    decode(std::exchange(waiting_, {}), out);
  }
  if (high_surrogate_ != 0 || !waiting_.empty()) out += '\xFF';
}

void TextDecoder::decode(std::string_view bytes, std::string& out) {
  if (unit_ == 1) return add_utf8(bytes, out);
  for (const char c : bytes) {
    waiting_ += c;
    if (waiting_.size() < unit_) continue;
    if (!big_endian_) std::ranges::reverse(waiting_);
    std::uint32_t unit = 0;
    for (const char byte : waiting_) unit = unit << 8 | static_cast<unsigned char>(byte);
    waiting_.clear();
    add_unit(unit, out);
  }
}

void TextDecoder::add_unit(std::uint32_t unit, std::string& out) {
  const auto is_surrogate = [unit](std::uint32_t first) { return unit >= first && unit < first + 0x400; };
  const std::uint32_t high = std::exchange(high_surrogate_, 0);
  if (high != 0 && is_surrogate(0xDC00))
    return add_utf8(utf8_of(0x10000 + ((high & 0x3FF) << 10 | (unit & 0x3FF))), out);
  if (high != 0) add_utf8("\xFF", out);
  if (is_surrogate(0xD800))
    high_surrogate_ = unit;
  else
    add_utf8(utf8_of(unit), out);
}

void TextDecoder::add_utf8(std::string_view bytes, std::string& out) {
  while (!bytes.empty()) {
    if (after_return_ && bytes.front() == '\n') bytes.remove_prefix(1);
    const std::size_t end = bytes.find('\r');
    after_return_ = end != std::string_view::npos;
    out += bytes.substr(0, end);
    if (!after_return_) return;
    out += '\n';
    bytes.remove_prefix(end + 1);
  }
}

std::string decoded_text(std::string_view bytes) {
  std::string text;
  TextDecoder decoder;
  decoder.add(bytes, text);
  decoder.finish(text);
  return text;
}

// False: nothing is left. It waits for no more bytes than a pipe has.
bool TextInput::fill() {
  while (at_ == text_.size() && !ended_) {
    text_.clear();
    at_ = 0;
    std::array<char, 1 << 14> piece;
    ended_ = !in_.get(piece[0]);
    if (ended_)
      decoder_.finish(text_);
    else
      decoder_.add({piece.data(), 1 + static_cast<std::size_t>(in_.readsome(&piece[1], piece.size() - 1))}, text_);
  }
  return at_ < text_.size();
}

std::optional<char> TextInput::peek() {
  return fill() ? std::optional{text_[at_]} : std::nullopt;
}

TextInput::Line TextInput::read_line(std::string& line, std::size_t most) {
  line.clear();
  while (fill()) {
    const std::size_t end = std::min(text_.find('\n', at_), text_.size());
    if (line.size() + end - at_ > most) return Line::too_long;
    line.append(text_, at_, end - at_);
    at_ = std::min(end + 1, text_.size());
    if (end < text_.size()) return Line::whole;
  }
  return line.empty() ? Line::none : Line::unfinished;
}

std::optional<std::string> TextInput::read_rest(std::size_t most) {
  std::string rest;
  for (; fill(); at_ = text_.size()) {
    if (rest.size() + text_.size() - at_ > most) return std::nullopt;
    rest.append(text_, at_);
  }
  return rest;
}

}  // namespace core
