// The `file` of a fault or trigger.
#pragma once

#include <string>

namespace tools::program {

// As in a shell, but `*` also matches slashes, and a directory stands for all that is in it. "" matches every file.
// `file` counts from the node's directory if it is there.
bool file_matches(std::string pattern, const std::string& file);

}  // namespace tools::program
