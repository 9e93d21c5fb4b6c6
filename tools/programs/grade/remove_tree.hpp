// Removes what submissions leave behind.
#pragma once

#include <filesystem>

namespace tools {

// Also folders that are not writable, as those of Go's modules. It follows no link, and reports no error.
void remove_tree(const std::filesystem::path& path);

}  // namespace tools
