#include "sim/scenario/exponents.hpp"

#include <algorithm>
#include <charconv>

namespace sim {
namespace {

constexpr std::size_t kMostExponentDigits = 3;

std::size_t after_sign(std::string_view text, std::size_t at) {
  return at < text.size() && (text[at] == '+' || text[at] == '-') ? at + 1 : at;
}

std::size_t after_digits(std::string_view text, std::size_t at) {
  return std::min(text.find_first_not_of("0123456789", at), text.size());
}

// With its point after `point` of the digits, which may be beyond either end. No 0 is needless.
std::string decimal_text(std::string digits, int point) {
  if (point < 1) digits.insert(0, static_cast<std::size_t>(1 - point), '0');
  const auto whole = static_cast<std::size_t>(std::max(point, 1));
  digits.resize(std::max(digits.size(), whole), '0');
  digits.insert(whole, ".");
  digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return digits.substr(std::min(digits.find_first_not_of('0'), whole - 1));
}

}  // namespace

std::size_t length_with_exponent(std::string_view text) {
  const std::size_t begin = after_sign(text, 0), point = after_digits(text, begin);
  const std::size_t letter = text.substr(point).starts_with('.') ? after_digits(text, point + 1) : point;
  const bool has_digits = point > begin || letter > point + 1;
  if (!has_digits || letter == text.size() || (text[letter] != 'e' && text[letter] != 'E')) return 0;
  const std::size_t exponent = after_sign(text, letter + 1), end = after_digits(text, exponent);
  return end > exponent && end - exponent <= kMostExponentDigits ? end : 0;
}

std::string without_exponent(std::string_view text) {
  if (text.empty() || length_with_exponent(text) != text.size()) return std::string{text};
  const std::size_t begin = after_sign(text, 0), letter = text.find_first_of("eE");
  int exponent = 0;
  std::from_chars(text.data() + letter + (text[letter + 1] == '+' ? 2 : 1), text.data() + text.size(), exponent);
  std::string digits{text.substr(begin, letter - begin)};
  const int point = static_cast<int>(after_digits(digits, 0)) + exponent;
  std::erase(digits, '.');
  return (text.starts_with('-') ? "-" : "") + decimal_text(std::move(digits), point);
}

}  // namespace sim
