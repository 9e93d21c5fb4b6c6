// Which other files a script imports or starts.
#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace tools {

// The names of files and folders, with or without their extensions. Only statements count: a name in a comment or in
// other text does not.
std::set<std::string> imports_in(const std::filesystem::path& script);

}  // namespace tools
