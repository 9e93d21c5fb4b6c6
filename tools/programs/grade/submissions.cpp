#include "tools/programs/grade/submissions.hpp"

#include <algorithm>

#include "sim/scenario/suggest.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/programs/grade/choose_program.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/program_file.hpp"
#include "tools/programs/grade/rubric_command.hpp"
#include "tools/programs/grade/unpack.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// A folder beside the program that the rubric starts: somebody else's, or a part of that program? `code`: the text of
// the files beside it.
bool is_other_submission(const fs::path& entry, const Rubric& rubric, const std::string& code) try {
  if (!fs::is_directory(entry)) return is_archive(entry);
  const std::string name = entry.filename();
  if (is_among(sim::lower(name), " src lib bin build out target dist test tests doc docs node_modules venv store "))
    return false;
  if (home_in(entry, rubric)) return true;
  const auto is_work = [](const fs::path& file) { return is_archive(file) || ProgramFile{file}.is_program(); };
  return !mentions(code, name) && std::ranges::any_of(levels_of(entry), [&](const Paths& level) {
    return std::ranges::any_of(files_in(level), is_work);
  });
} catch (const NotStarted&) {
  return true;
}

bool is_one_submission(const fs::path& folder, const Rubric& rubric) {
  if (rubric.program.empty() || !is_home(folder, rubric)) return false;
  std::string code = rubric.program + ' ' + rubric.build;
  for (const fs::path& file : files_in({folder}))
    if (!is_document(file) && !is_archive(file)) code += ' ' + begin_of_file(file, 1 << 16);
  return std::ranges::none_of(entries_of(folder),
                              [&](const fs::path& entry) { return is_other_submission(entry, rubric, code); });
}

bool is_of_course(const fs::path& file) {
  return is_among(sim::lower(file.stem().string()), " readme license makefile index ") ||
         is_among(sim::lower(file.extension().string()), " .yaml .yml .json .csv .xml ");
}

}  // namespace

Submissions find_submissions(const std::string& place, const Rubric& rubric, const std::vector<std::string>& results) {
  std::error_code ignored;
  if (fs::is_regular_file(place, ignored) && (!is_of_course(place) || ProgramFile{place}.is_program()))
    return {{{fs::path(place).filename(), place}}, {}};
  if (!fs::is_directory(place, ignored)) throw BadInput(place + ": is no folder, archive or program");
  if (is_one_submission(place, rubric)) return {{{fs::canonical(place).filename(), place}}, {}};
  Paths scripts = files_in({place});
  std::erase_if(scripts, [](const fs::path& file) { return !ProgramFile{file}.is_program(); });
  const Paths libraries = used_by_others(scripts);
  Submissions found;
  for (const fs::path& entry : entries_of(place)) {
    if (std::ranges::any_of(results, [&](const std::string& own) { return fs::equivalent(own, entry, ignored); }))
      continue;
    const bool script = std::ranges::binary_search(scripts, entry);
    const bool library = std::ranges::binary_search(libraries, entry) && !ProgramFile{entry}.is_executable();
    if (library || (!script && !fs::is_directory(entry, ignored) && is_of_course(entry)))
      found.left_out.push_back(entry.filename());
    else
      found.programs.push_back({entry.filename(), entry});
  }
  if (found.programs.empty())
    throw BadInput(place + ": has no program; put a file, a folder or an archive for each author there");
  return found;
}

}  // namespace tools
