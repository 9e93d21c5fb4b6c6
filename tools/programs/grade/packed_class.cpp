#include "tools/programs/grade/packed_class.hpp"

#include <algorithm>
#include <utility>

#include "tools/base/exit_code.hpp"
#include "tools/programs/grade/not_started.hpp"
#include "tools/programs/grade/program_file.hpp"
#include "tools/programs/grade/trial.hpp"
#include "tools/programs/grade/unpack.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

bool is_container(const fs::path& place) {
  return fs::is_directory(place) || is_archive(place);
}

// Beside its main file, a project has modules, folders such as src, and scripts that do not answer.
bool may_be_of_own_author(const Submission& part) {
  if (part.is_used) return false;
  return is_container(part.place) || (ProgramFile{part.place}.is_program() && !is_main(part.place));
}

}  // namespace

// What cannot be opened is graded as one submission, whose row then says why.
Submissions parts_of(const Submission& only, const Rubric& rubric, const fs::path& unpacked) try {
  constexpr int kMostWrappers = 4;
  fs::path place = only.place, archive;
  for (int level = 0; level < kMostWrappers && is_container(place); ++level) {
    if (!fs::is_directory(place)) {
      if (archive.empty()) archive = place;
      const fs::path folder = unpacked / std::to_string(level);
      copy_submission(std::exchange(place, folder), folder);
    }
    Submissions parts = find_submissions(place, rubric);
    for (Submission& part : parts.programs) part.packed_in = archive;
    if (std::ranges::count_if(parts.programs, may_be_of_own_author) > 1) return parts;
    const auto is_script = [](const Submission& part) {
      return !is_container(part.place) && ProgramFile{part.place}.is_program();
    };
    const auto inner = std::ranges::find_if(parts.programs, may_be_of_own_author);
    if (inner == parts.programs.end() || inner->place == place || std::ranges::any_of(parts.programs, is_script)) break;
    place = inner->place;
  }
  return {};
} catch (const NotStarted&) {
  return {};
} catch (const BadInput&) {
  return {};
} catch (const fs::filesystem_error&) {
  return {};
}

bool is_class(const std::vector<Submission>& parts) {
  const auto is_program = [](const Submission& part) {
    if (!may_be_of_own_author(part) || part.candidates.empty()) return false;
    if (part.packed_in.empty() && !is_container(part.place)) return false;  // a folder of scripts is one author's
    return has_answered(part) || is_archive(part.place) ||
           (fs::is_directory(part.place) && !part.candidates.front().rank.is_not_main);
  };
  return std::ranges::count_if(parts, is_program) > 1;
}

}  // namespace tools
