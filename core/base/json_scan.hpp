// Bounds a JSON text before a parser gets it: depth costs stack, and each part costs memory.
// It looks at punctuation only, so it takes linear time and no memory, whatever the text is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace core {

struct JsonLimits {
  static constexpr std::size_t kDeepest = 512;

  std::size_t depth = kDeepest;   // at most kDeepest
  std::size_t keys = SIZE_MAX;    // of one object
  std::size_t parts = SIZE_MAX;   // objects, lists and strings
  std::size_t values = SIZE_MAX;  // of all objects and lists, but for the first of each
};

// The bytes up to the end of the first list or object, or all if it has none. No value: that exceeds a limit.
[[nodiscard]] std::optional<std::size_t> scan_json(std::string_view text, const JsonLimits& limits = {});

// The place after the string that begins with the quote at `begin`; the size of the text if it has no end.
[[nodiscard]] std::size_t end_of_json_string(std::string_view text, std::size_t begin);

}  // namespace core
