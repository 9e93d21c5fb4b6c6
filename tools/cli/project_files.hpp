// Whether the scenario of `init` copies the current directory to its nodes.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace tools {

// The command names a file, directory, module or class in it, or runs a tool that reads the project's manifest.
bool uses_current_directory(const std::string& command);

// Without what `copy` leaves out, and without any node_modules.
bool current_directory_fits_copy();

// The current directory, taken apart around each node_modules: a copy of these would take most of the time of a start.
struct DirectoryParts {
  std::vector<std::filesystem::path> copied;
  std::vector<std::filesystem::path> node_modules;
};
DirectoryParts parts_of_current_directory();  // REQUIRES: it fits

}  // namespace tools
