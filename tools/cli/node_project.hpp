// `init --node`: a project with one of the nodes in tools/examples/nodes.
#pragma once

#include <filesystem>
#include <string>

namespace tools {

// Throws BadInput, before it writes anything, if there is no such example or one of its files exists.
void write_node_project(const std::filesystem::path& directory, const std::string& example);

}  // namespace tools
