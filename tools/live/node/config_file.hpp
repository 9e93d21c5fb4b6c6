// The configuration file of a node: the keys `group`, `timing` and `lights` of scenarios, and the flags of the node
// with _ in place of -.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/group/config.hpp"

namespace tools {

struct ConfigFile {
  core::Config settings;                                                 // of `group`, `timing` and `lights`
  std::vector<std::pair<std::string, std::vector<std::string>>> values;  // of all other keys, as text
};

// `keys`: the other keys that are known. Throws BadInput with every mistake.
ConfigFile read_config_file(const std::string& file, const std::vector<std::string>& keys);

}  // namespace tools
