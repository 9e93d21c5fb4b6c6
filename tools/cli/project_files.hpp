// Whether the scenario of `init` copies the current directory to its nodes.
#pragma once

#include <string>
#include <vector>

namespace tools {

// The command names a file, directory, module or class in it, or runs a tool that reads the project's manifest.
bool uses_current_directory(const std::string& command);

// The packages of Node.js. A copy of them for each node would take most of the time of a start.
constexpr const char* kNodeModules = "node_modules";

// Both leave out kNodeModules.
bool current_directory_fits_copy();
std::vector<std::string> entries_to_copy();

}  // namespace tools
