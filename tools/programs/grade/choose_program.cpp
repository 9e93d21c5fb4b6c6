#include "tools/programs/grade/choose_program.hpp"

#include <algorithm>
#include <tuple>

#include "sim/base/text/words.hpp"
#include "tools/programs/grade/handed_in.hpp"
#include "tools/programs/grade/imports.hpp"
#include "tools/programs/grade/program_file.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;
using Programs = std::vector<PossibleProgram>;

// The least deeply nested ones, if they are many.
Programs programs_below(const fs::path& folder) {
  constexpr std::size_t kMost = 500;
  Programs programs;
  const std::vector<Paths> levels = levels_of(folder);
  for (std::size_t depth = 0; depth < levels.size(); ++depth)
    for (const fs::path& file : files_in(levels[depth]))
      if (const ProgramFile one{file}; programs.size() < kMost && one.is_program())
        programs.push_back(
            {file, {.is_not_main = !is_main(file), .has_odd_extension = one.has_odd_extension(), .depth = depth}});
  return programs;
}

void mark_imported(Programs& programs) {
  for (const PossibleProgram& user : programs) {
    const std::set<std::string> names = imports_in(user.file);
    for (PossibleProgram& one : programs)
      if (&one != &user && one.rank.is_not_main &&
          (names.contains(one.file.filename()) || names.contains(one.file.stem())))
        one.rank.is_imported = true;
  }
}

// A file and the links to it are one program.
void erase_further_names(Programs& programs) {
  std::set<fs::path> seen;
  std::erase_if(programs, [&](const PossibleProgram& one) { return !seen.insert(fs::canonical(one.file)).second; });
}

}  // namespace

bool is_main(const fs::path& file) {
  return is_among(sim::lower(file.stem().string()), " main __main__ index ");
}

Programs possible_programs(const fs::path& folder) {
  constexpr std::size_t kMostTried = 30;
  Programs programs = programs_below(folder);
  if (programs.empty()) return {};
  const std::size_t top = programs.front().rank.depth;
  mark_imported(programs);
  std::ranges::sort(programs, {}, [](const PossibleProgram& one) { return std::tie(one.rank, one.file); });
  erase_further_names(programs);
  // The author has named it, so no older version stands in for it if it is broken.
  if (const Rank best = programs.front().rank; !best.is_not_main && best.depth == top)
    std::erase_if(programs, [&](const PossibleProgram& one) { return one.rank != best; });
  programs.resize(std::min(programs.size(), kMostTried));
  return programs;
}

}  // namespace tools
