// Where a mistake in a YAML text began. Quotes, brackets and plain values may span lines, so the parser notices a
// missing sign only later, or not at all.
#pragma once

#include <optional>
#include <string_view>

#include "sim/scenario/yaml_tree.hpp"

namespace sim::yaml {

// The first quote or bracket that is not closed, missing ':', ',' or space, or comment of another language. This goes
// by how people write YAML, so it may explain a text that is known to be wrong, but must not refuse one by itself.
std::optional<Refusal> first_slip(std::string_view text);

// The first // or /* in a text that is JSON but for such comments. YAML would take it for a part of a key or value.
std::optional<Refusal> comment_in_json(std::string_view text);

}  // namespace sim::yaml
