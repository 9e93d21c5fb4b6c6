#include "tools/cli/project_files.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/process/computer/copied_files.hpp"

namespace tools {

bool uses_current_directory(const std::string& command) {
  const auto stem = [](const std::string& path) { return path.substr(0, path.find_first_of("./{", 1)); };
  std::set<std::string> names{".", "npm", "npx", "yarn", "make", "cargo", "mvn", "gradle", "mix"};
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator{".", unreadable})
    if (entry.path().extension() != ".yaml") names.insert(stem(entry.path().filename()));  // as the output may be named
  std::string spaced = command;
  const auto separates = [](char one) { return std::string_view{"'\"=:,;<"}.find(one) != std::string_view::npos; };
  std::ranges::replace_if(spaced, separates, ' ');
  std::istringstream words{spaced};
  for (std::string word; words >> word;) {
    if (word.starts_with('/') || word.starts_with("..")) continue;
    if (names.contains(stem(word)) || std::filesystem::exists(word, unreadable)) return true;
  }
  return false;
}

bool current_directory_fits_copy() try {
  std::uintmax_t files = 1, bytes = 0;
  using Walk = std::filesystem::recursive_directory_iterator;
  for (Walk entry{".", std::filesystem::directory_options::follow_directory_symlink}; entry != Walk{}; ++entry) {
    if (entry->path().filename() == ".git" || (entry.depth() == 0 && entry->path().filename() == kNodeModules))
      entry.disable_recursion_pending();
    if (entry->is_regular_file()) bytes += entry->file_size();
    ++files;
    if (files > program::kMostCopiedFiles || bytes > program::kMostCopiedBytes) return false;
  }
  return true;
} catch (const std::filesystem::filesystem_error&) {
  return false;
}

std::vector<std::string> entries_to_copy() {
  std::set<std::string> names;
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator{".", unreadable}) {
    const bool may_be_output = entry.path().extension() == ".yaml" && entry.file_size(unreadable) == 0;
    if (entry.exists(unreadable) && !may_be_output && !program::is_left_out_of_copies(entry.path()))
      names.insert(entry.path().filename());
  }
  names.erase(kNodeModules);
  return {names.begin(), names.end()};
}

}  // namespace tools
