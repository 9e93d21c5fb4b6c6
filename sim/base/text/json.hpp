// Writes and compares JSON values.
#pragma once

#include <string>
#include <string_view>

#include "core/json/json.hpp"

namespace tools {

// Text that JSON and YAML readers take: bytes that are not UTF-8 are replaced, and the control character 0x7F is
// escaped, which JSON does not ask for. One line, or with `indent` >= 0 one line for each value.
std::string json_text(const Json& value, int indent = -1);

// The same text if it is UTF-8. Else U+FFFD replaces what is not.
[[nodiscard]] std::string as_utf8(const std::string& text);

// Why the parser refuses a text, as a sentence; empty if it does not. REQUIRES: its depth is bounded.
std::string mistake_in_json(std::string_view text);

// Ignores the order of fields.
bool same_json(const Json& a, const Json& b);

}  // namespace tools
