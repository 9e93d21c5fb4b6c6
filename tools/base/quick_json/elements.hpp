// The elements of simdjson, for readers that take single fields and build no tree.
#pragma once

#include <simdjson.h>

#include <optional>
#include <string_view>

#include "core/json/json.hpp"

namespace tools {

using JsonElement = simdjson::dom::element;

class ElementParser {
 public:
  ElementParser();

  // Valid until the next call. No value: it is not JSON, is nested too deeply, or has an integer beyond 64 bits.
  std::optional<JsonElement> parse(std::string_view text);

 private:
  simdjson::dom::parser parser_;
};

Json tree_of(JsonElement element);

}  // namespace tools
