// Checks that a file is text, before the parser reads it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/scenario/yaml_tree.hpp"

namespace sim::yaml {

constexpr std::size_t kMaxBytes = 32 << 20;

// The first problem: too large, not UTF-8, or a control character.
std::optional<Refusal> text_problem(std::string_view text);

// UTF-16 or UTF-32. The parser reads those itself; nothing else looks at such a text.
bool is_wide(std::string_view text);

// Of the bytes of a file: core::plain_lines(), unless they are wide.
std::string text_to_parse(std::string bytes);

}  // namespace sim::yaml
