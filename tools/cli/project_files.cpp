#include "tools/cli/project_files.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/programs/computer/copied_files.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

bool is_node_modules(const fs::path& entry) {
  return entry.filename() == "node_modules" && fs::is_directory(entry);
}

DirectoryParts parts_of(const fs::path& directory) {
  DirectoryParts parts;
  for (const fs::path& entry : std::set<fs::path>{fs::directory_iterator{directory}, {}}) {
    const bool may_be_output = entry.extension() == ".yaml" && fs::is_regular_file(entry) && fs::is_empty(entry);
    if (!fs::exists(entry) || may_be_output || program::is_left_out_of_copies(entry)) continue;
    if (is_node_modules(entry)) {
      parts.node_modules.push_back(entry.lexically_normal());
      continue;
    }
    const DirectoryParts inner = fs::is_directory(fs::symlink_status(entry)) ? parts_of(entry) : DirectoryParts{};
    if (inner.node_modules.empty()) parts.copied.push_back(entry.lexically_normal());
    if (inner.node_modules.empty() || inner.copied.empty()) continue;  // then no code is there to need them
    parts.copied.insert(parts.copied.end(), inner.copied.begin(), inner.copied.end());
    parts.node_modules.insert(parts.node_modules.end(), inner.node_modules.begin(), inner.node_modules.end());
  }
  return parts;
}

}  // namespace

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
    if (is_node_modules(*entry) || program::is_left_out_of_copies(*entry)) entry.disable_recursion_pending();
    if (entry->is_regular_file()) bytes += entry->file_size();
    ++files;
    if (files > program::kMostCopiedFiles || bytes > program::kMostCopiedBytes) return false;
  }
  return true;
} catch (const std::filesystem::filesystem_error&) {
  return false;
}

DirectoryParts parts_of_current_directory() {
  return parts_of(".");
}

}  // namespace tools
