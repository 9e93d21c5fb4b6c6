// Short forms with one clear meaning are written out in the tree, so that the decoder knows one form of each thing.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/scenario/yaml_tree.hpp"

namespace sim {

// Removes those of these keys that have no value, as when all their lines are comments; also below each other.
void drop_empty_sections(yaml::Node& map, std::initializer_list<std::string_view> names);

// Empty sections, `nodes: [a, b]`, `partition: halves`, `partition: n1 | n2 n3`, links without ends, and a fault with
// `from` for `at`.
void write_out_short_forms(yaml::Node& scenario);

// Where the value at this path stands in a scenario that is written out: `network.default.loss` for `network.loss`.
std::string written_out_path(yaml::Node& scenario, const std::string& path);

}  // namespace sim
