// EDN, in which Jepsen writes its histories, as JSON. Keywords, symbols and characters become texts; lists and vectors
// become lists, and sets sorted ones; tags are dropped. It also takes what else Clojure prints: ratios, hexadecimal
// numbers, ##Inf, patterns, variables, metadata and namespaced maps.
#pragma once

#include <cstddef>
#include <stdexcept>
#include <string>
#include <string_view>

namespace tools {

struct BadEdn : std::runtime_error {
  BadEdn(const std::string& what, std::size_t at) : std::runtime_error{what}, offset{at} {}
  std::size_t offset;  // in the given text
};

// Both look at the beginning of the text, return the number of bytes that they have read, and throw BadEdn.

// Blanks, commas, comments and discarded values.
std::size_t skip_edn_space(std::string_view text);
// Appends one value to `json`. Whether its texts are UTF-8 is not checked.
std::size_t edn_to_json(std::string_view text, std::string& json);

}  // namespace tools
