#include "tools/base/quick_json/quick_json.hpp"

#include "tools/base/quick_json/elements.hpp"

namespace tools {

Json parse_quickly(std::string_view text) {
  thread_local ElementParser parser;  // it keeps its buffers
  const std::optional<JsonElement> root = parser.parse(text);
  return root ? tree_of(*root) : Json::discarded();
}

}  // namespace tools
