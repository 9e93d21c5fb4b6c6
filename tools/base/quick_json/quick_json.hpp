// JSON by simdjson, for the commands that read much of it. The core, the library and the playground do without.
#pragma once

#include <string_view>

#include "core/json/json.hpp"

namespace tools {

// As Json::parse_or_discard(), but it also discards a text with an integer beyond 64 bits.
Json parse_quickly(std::string_view text);

}  // namespace tools
