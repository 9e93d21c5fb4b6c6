#include "tools/programs/grade/submissions.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text/words.hpp"
#include "tools/base/exit_code.hpp"
#include "tools/programs/grade/course_files.hpp"
#include "tools/programs/grade/imports.hpp"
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
  if (is_part_of_project(entry)) return false;
  if (home_in(entry, rubric)) return true;
  const auto is_work = [](const fs::path& file) { return is_archive(file) || ProgramFile{file}.is_program(); };
  return !mentions(code, entry.filename()) && std::ranges::any_of(levels_of(entry), [&](const Paths& level) {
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

// The names that entries_of() skips, except for those that tools make.
std::vector<std::string> hidden_names_in(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code unreadable;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, unreadable)) {
    const std::string name = entry.path().filename();
    if (is_hidden(entry) && !name.starts_with("._") && !is_among(name, " .git .DS_Store __MACOSX __pycache__ "))
      names.push_back(name);
  }
  return names;
}

// The names that its scripts import, and that none of its own files or folders has.
std::set<std::string> imports_from_outside(const fs::path& place) try {
  std::error_code ignored;
  const bool folder = fs::is_directory(place, ignored);
  const Paths files = folder ? files_below(place) : fs::is_regular_file(place, ignored) ? Paths{place} : Paths{};
  std::set<std::string> names;
  for (const fs::path& file : files)
    if (ProgramFile{file}.is_program()) names.merge(imports_in(file));
  for (const fs::path& file : files)
    for (const fs::path& own : file.lexically_relative(place.parent_path())) {
      names.erase(own);
      names.erase(own.stem());
    }
  return names;
} catch (const NotStarted&) {
  return {};
} catch (const fs::filesystem_error&) {
  return {};
}

void mark_imported_submissions(std::vector<Submission>& submissions) {
  std::multimap<std::string, Submission*> by_name;  // with and without the extension
  for (Submission& one : submissions)
    if (!is_document(one.place) && !is_archive(one.place))
      for (const fs::path& name : {one.place.filename(), one.place.stem()}) by_name.emplace(name, &one);
  for (const Submission& user : submissions)
    for (const std::string& name : imports_from_outside(user.place))
      for (auto [named, end] = by_name.equal_range(name); named != end; ++named) named->second->is_used = true;
}

// Those that have a file of the course in them, and folders such as lib.
void mark_parts_of_course(std::vector<Submission>& submissions, const fs::path& folder, const Rubric& rubric) {
  std::set<fs::path> entries;
  std::error_code missing;
  for (const fs::path& file : inputs_of_course(rubric))
    if (const fs::path inner = fs::relative(file, folder, missing); !inner.empty()) entries.insert(*inner.begin());
  for (Submission& one : submissions)
    if (entries.contains(one.name) || (is_part_of_project(one.place) && fs::is_directory(one.place, missing)))
      one.is_used = true;
}

}  // namespace

Submissions find_submissions(const std::string& place, const Rubric& rubric, const std::vector<std::string>& results) {
  std::error_code ignored;
  if (fs::is_regular_file(place, ignored) && (!is_of_course(place) || ProgramFile{place}.is_program()))
    return {{{fs::path(place).filename(), place}}, {}};
  if (!fs::is_directory(place, ignored)) throw BadInput(place + ": is no folder, archive or program");
  if (is_one_submission(place, rubric)) return {{{fs::canonical(place).filename(), place}}, {}};
  const auto is_result = [&](const fs::path& entry) {
    return std::ranges::any_of(results, [&](const std::string& own) { return fs::equivalent(own, entry, ignored); });
  };
  Submissions found{{}, hidden_names_in(place)};
  for (const fs::path& entry : entries_of(place)) {
    if (is_result(entry)) continue;
    if (fs::is_regular_file(entry, ignored) && is_of_course(entry) && !ProgramFile{entry}.is_program() &&
        !is_archive(entry))
      found.left_out.push_back(entry.filename());
    else
      found.programs.push_back({entry.filename(), entry});
  }
  std::ranges::sort(found.left_out);
  if (found.programs.empty())
    throw BadInput(place + ": has no program; put a file, a folder or an archive for each author there");
  mark_imported_submissions(found.programs);
  mark_parts_of_course(found.programs, place, rubric);
  return found;
}

}  // namespace tools
