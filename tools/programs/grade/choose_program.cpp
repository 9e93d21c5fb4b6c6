#include "tools/programs/grade/choose_program.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <sstream>

#include "core/base/text_input.hpp"
#include "sim/scenario/suggest.hpp"
#include "sim/text/group_text.hpp"
#include "tools/base/text_file.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/program_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;
using Programs = std::vector<ProgramFile>;

bool is_helper(const fs::path& file) {
  const std::string name = sim::lower(file.stem().string());
  return name.starts_with("test") || name.ends_with("_test") || name.ends_with("_tests") ||
         is_among(name, " build compile configure install setup clean conftest submit gradlew mvnw ");
}

// The words in lines that import something; of a shell script, in all commands. Files count without their extension.
std::set<std::string> names_used_in(const ProgramFile& program) {
  std::set<std::string> names;
  std::istringstream text{program.is_binary() ? "" : core::decoded_text(begin_of_file(program.path()))};
  const bool shell = program.is_shell_script();
  for (std::string line; std::getline(text, line);) {
    line = trimmed(line);
    const bool imports = line.starts_with("import ") || line.starts_with("from ") || line.find("require") != line.npos;
    if (line.starts_with('#') || (!shell && !imports)) continue;
    if (line.starts_with("from ")) line.erase(std::min(line.find(" import "), line.size()));
    std::ranges::replace_if(
        line, [](char c) { return std::string_view{"\"'(),;/."}.find(c) != std::string_view::npos; }, ' ');
    std::istringstream words{line};
    for (std::string word; words >> word;) names.insert(word);
  }
  return names;
}

// Keeps those with this trait, if there are any.
void prefer(Programs& programs, const auto& has_trait) {
  if (std::ranges::any_of(programs, has_trait))
    std::erase_if(programs, [&](const ProgramFile& one) { return !has_trait(one); });
}

fs::path most_likely(Programs programs) {
  Paths files;
  for (const ProgramFile& one : programs) files.push_back(one.path());
  const Paths used = used_by_others(files);
  if (std::ranges::count_if(programs, &ProgramFile::is_executable) == 1)
    prefer(programs, [](const ProgramFile& one) { return one.is_executable(); });
  prefer(programs, [&](const ProgramFile& one) { return !std::ranges::binary_search(used, one.path()); });
  prefer(programs, [](const ProgramFile& one) { return one.is_executable(); });
  prefer(programs, [](const ProgramFile& one) {
    return is_among(sim::lower(one.path().stem().string()), " main __main__ index ");
  });
  prefer(programs, [](const ProgramFile& one) { return one.has_shebang() || one.is_binary(); });
  if (programs.size() == 1) return programs.front().path();
  std::vector<std::string> names;
  for (const ProgramFile& one : programs) names.push_back(one.path().filename());
  throw NotStarted("any of " + list_text(names) + " may be the program; name it main, or say in the rubric what to " +
                   "start, as in `program: python3 node.py`");
}

}  // namespace

Paths used_by_others(const Paths& files) {
  std::map<std::string, std::set<fs::path>> users;  // by the name that they use
  for (const fs::path& file : files)
    for (const std::string& name : names_used_in(ProgramFile{file})) users[name].insert(file);
  Paths used;
  for (const fs::path& file : files)
    if (const auto& by = users[file.stem().string()]; by.size() > by.count(file)) used.push_back(file);
  std::sort(used.begin(), used.end());
  return used;
}

fs::path choose_program(const fs::path& folder) {
  Programs helpers;
  for (const Paths& level : levels_of(folder)) {
    Programs programs;
    for (const fs::path& file : files_in(level))
      if (ProgramFile one{file}; one.is_program()) (is_helper(file) ? helpers : programs).push_back(std::move(one));
    if (!programs.empty()) return most_likely(std::move(programs));
  }
  if (helpers.size() == 1 && helpers.front().is_executable()) return helpers.front().path();
  throw NotStarted(entries_of(folder).empty()
                       ? "the folder is empty"
                       : "it has no script and no executable file; sources need `build` and `program` in the rubric");
}

}  // namespace tools
