#include <algorithm>
#include <array>
#include <filesystem>
#include <regex>

#include "tests/house/rules.hpp"

namespace house {

Complaints dead_links(const SourceFile& file) {
  static const std::regex kPage{R"([\w/.-]+\.md\b)"};
  if (file.in("tests")) return {};  // tests make up names
  const std::filesystem::path root = SOURCE_DIR;
  const std::array folders{root, root / "tools/docs", (root / file.path).parent_path()};

  Complaints found;
  for (std::size_t i = 0; i < file.lines.size(); ++i) {
    const std::string& line = file.lines[i];
    const bool is_of_other_project = line.find("https://") != std::string::npos;
    if (is_of_other_project || line.find(".md") == std::string::npos) continue;
    for (std::sregex_iterator match{line.begin(), line.end(), kPage}; match != std::sregex_iterator{}; ++match) {
      const std::string page = match->str();
      if (std::ranges::none_of(folders, [&](const auto& folder) { return exists(folder / page); }))
        found.push_back(file.path + ":" + std::to_string(i + 1) + ": there is no page " + page + "; mend the name");
    }
  }
  return found;
}

}  // namespace house
