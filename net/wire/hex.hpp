// Bytes and numbers as hexadecimal digits.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace net {

std::string hex_of(std::string_view bytes);
// Nothing: they are not pairs of such digits.
std::optional<std::string> bytes_in_hex(std::string_view digits);

// 16 digits.
inline std::string hex_of(std::uint64_t number) {
  std::string bytes;
  for (std::size_t i = 8; i-- > 0;) bytes += static_cast<char>(number >> 8 * i);
  return hex_of(std::string_view(bytes));
}

}  // namespace net
