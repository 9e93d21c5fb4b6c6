#include "tools/programs/grade/canvas_uploads.hpp"

#include <algorithm>
#include <map>
#include <regex>
#include <set>

#include "tools/base/exit_code.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

using Uploads = std::map<std::string, fs::path>;  // by the author's name for the file

// By STUDENT_ID. Files that only share a first word, as in lab_2026_101_ann.py, are of different authors.
std::map<std::string, Uploads> uploads_in(const fs::path& folder) {
  const std::regex pattern{R"(([^_\d]+)(?:_LATE|_late)?_(\d{3,})_\d{3,}_(.+))"};
  std::map<std::string, Uploads> uploads;
  std::set<std::string> students;
  for (const fs::path& file : entries_of(folder)) {
    const std::string name = file.filename();
    std::smatch parts;
    if (!std::regex_match(name, parts, pattern) || !fs::is_regular_file(fs::symlink_status(file))) continue;
    students.insert(parts.str(1));
    Uploads& own = uploads[parts.str(1) + '_' + parts.str(2)];
    own[own.contains(parts.str(3)) ? name : parts.str(3)] = file;
  }
  return students.size() > 1 ? uploads : std::map<std::string, Uploads>{};
}

}  // namespace

Paths gather_uploads(Submissions& found, const fs::path& into) try {
  if (found.programs.size() < 2) return {};
  const Submission first = found.programs.front();
  const fs::path folder = first.place.parent_path();
  Paths copied;
  for (const auto& [student, uploads] : uploads_in(folder)) {
    if (uploads.size() < 2) continue;
    fs::create_directories(into / student);
    for (const auto& [name, file] : uploads) {
      fs::copy_file(file, into / student / name, fs::copy_options::overwrite_existing);
      copied.push_back(file);
      std::erase(found.left_out, file.filename().string());
      std::erase_if(found.programs, [&](const Submission& one) { return one.place == copied.back(); });
    }
    found.programs.push_back(
        {.name = student, .place = into / student, .packed_in = first.packed_in.empty() ? folder : first.packed_in});
  }
  if (!copied.empty()) std::ranges::sort(found.programs, {}, &Submission::name);
  return copied;
} catch (const fs::filesystem_error& error) {
  throw BadInput(error.path1().string() + ": cannot be copied: " + error.code().message());
}

}  // namespace tools
