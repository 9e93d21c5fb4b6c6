// Whether the scenario of `init` copies the current directory to its nodes.
#pragma once

#include <string>

namespace tools {

// The command names a file, directory, module or class in it, or runs a tool that reads the project's manifest.
bool uses_current_directory(const std::string& command);

bool current_directory_fits_copy();

}  // namespace tools
