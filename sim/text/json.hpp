// JSON values. Keys keep their order.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace tools {

using Json = nlohmann::ordered_json;

// These are functions, so that few sources compile the parser and the writer: each takes a second.

// Text that JSON and YAML readers take: bytes that are not UTF-8 are replaced, and the control character 0x7F is
// escaped, which JSON does not ask for. One line, or with `indent` >= 0 one line for each value.
std::string json_text(const Json& value, int indent = -1);

// Throws Json::parse_error.
Json parse_json(std::string_view text);

// Ignores the order of fields.
bool same_json(const Json& a, const Json& b);

}  // namespace tools
