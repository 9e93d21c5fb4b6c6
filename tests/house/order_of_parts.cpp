#include <algorithm>
#include <array>
#include <span>

#include "tests/house/rules.hpp"

namespace house {
namespace {

constexpr std::array<std::string_view, 7> kGroupsOfTools{"base", "runs", "programs", "search", "live", "bench", "cli"};
constexpr std::array<std::string_view, 9> kPartsOfSim{"base",   "scenario", "hardware", "judge",  "run",
                                                      "search", "kernel",   "programs", "library"};

// REQUIRES: the file is below `top`, which ends with a slash.
Complaints order_below(const std::string& top, std::span<const std::string_view> parts, const SourceFile& file) {
  const auto rank_of = [&](std::string_view path) {
    path.remove_prefix(top.size());
    return std::ranges::find(parts, path.substr(0, path.find('/')));
  };
  const auto own = rank_of(file.path);
  if (own == parts.end()) return {file.path + ": this is in none of the parts; see " + top + "README.md"};

  constexpr std::string_view kInclude = "#include \"";
  Complaints found;
  for (std::size_t i = 0; i < file.lines.size(); ++i) {
    const std::string_view line = file.lines[i];
    if (!line.starts_with(kInclude)) continue;
    const std::string_view included = line.substr(kInclude.size());
    if (included.starts_with(top) && rank_of(included) > own)
      found.push_back(file.path + ":" + std::to_string(i + 1) + ": this includes a later part; move one of the two");
  }
  return found;
}

}  // namespace

Complaints order_of_parts(const SourceFile& file) {
  if (file.in("sim") && !file.in("sim/include")) return order_below("sim/", kPartsOfSim, file);
  const bool is_apart = file.path == "tools/main.cpp" || file.in("tools/web") || file.in("tools/examples");
  return file.in("tools") && !is_apart ? order_below("tools/", kGroupsOfTools, file) : Complaints{};
}

}  // namespace house
