#include "core/base/json_scan.hpp"

#include <algorithm>
#include <array>

namespace core {

std::size_t end_of_json_string(std::string_view text, std::size_t begin) {
  constexpr std::size_t kNone = std::string_view::npos;
  std::size_t end = text.find('"', begin + 1);
  while (end != kNone && (end - text.find_last_not_of('\\', end - 1)) % 2 == 0) end = text.find('"', end + 1);
  return end == kNone ? text.size() : end + 1;
}

std::optional<std::size_t> scan_json(std::string_view text, const JsonLimits& limits) {
  std::array<std::size_t, JsonLimits::kDeepest + 1> keys;  // by depth; each is set when its depth is reached
  keys[0] = 0;
  std::size_t depth = 0, parts = 0, values = 0;
  for (std::size_t at = 0; at < text.size();) {
    const char c = text[at];
    at = c == '"' ? end_of_json_string(text, at) : at + 1;
    if (c == '{' || c == '[') {
      if (++depth > std::min(limits.depth, JsonLimits::kDeepest)) return std::nullopt;
      keys[depth] = 0;
    }
    if ((c == '"' || c == '{' || c == '[') && ++parts > limits.parts) return std::nullopt;
    if ((c == ':' && ++keys[depth] > limits.keys) || (c == ',' && ++values > limits.values)) return std::nullopt;
    if (c != '}' && c != ']') continue;
    if (depth <= 1) return at;
    --depth;
  }
  return text.size();
}

}  // namespace core
