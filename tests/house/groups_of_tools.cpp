#include <algorithm>
#include <array>

#include "tests/house/rules.hpp"

namespace house {
namespace {

constexpr std::array<std::string_view, 7> kGroups{"base", "runs", "programs", "search", "live", "bench", "cli"};
constexpr std::string_view kTools = "tools/";

// The size of kGroups if it is in none. REQUIRES: the path begins with kTools.
std::size_t rank_of(std::string_view path) {
  path.remove_prefix(kTools.size());
  const auto* const group = std::ranges::find(kGroups, path.substr(0, path.find('/')));
  return static_cast<std::size_t>(group - kGroups.begin());
}

}  // namespace

Complaints groups_of_tools(const SourceFile& file) {
  constexpr std::string_view kInclude = "#include \"";
  const bool is_apart = file.path == "tools/main.cpp" || file.in("tools/web") || file.in("tools/examples");
  if (!file.in("tools") || is_apart) return {};
  const std::size_t own = rank_of(file.path);
  if (own == kGroups.size()) return {file.path + ": this is in none of the groups; see tools/README.md"};

  Complaints found;
  for (std::size_t i = 0; i < file.lines.size(); ++i) {
    const std::string_view line = file.lines[i];
    if (!line.starts_with(kInclude)) continue;
    const std::string_view included = line.substr(kInclude.size());
    if (included.starts_with(kTools) && rank_of(included) > own)
      found.push_back(file.path + ":" + std::to_string(i + 1) + ": this includes a later group; move one of the two");
  }
  return found;
}

}  // namespace house
