#include "tools/programs/grade/kept_files.hpp"

#include <algorithm>

#include "tools/base/exit_code.hpp"
#include "tools/base/output_file.hpp"
#include "tools/programs/grade/course_files.hpp"

namespace tools {
namespace {

namespace fs = std::filesystem;

// By how grade_documents.cpp, grade_page.cpp and the page of a run begin.
bool is_earlier_result(const fs::path& file) {
  const std::string begin = begin_of_file(file, 1 << 10);
  const auto has = [&](const char* text) { return begin.find(text) != std::string::npos; };
  return begin.starts_with("name,points,of,status,") ||
         (begin.starts_with("<?xml") && has("?>\n<testsuites>\n  <testsuite name=") && has("\" errors=\"0\" time=")) ||
         (begin.starts_with("<!doctype html>") && (has("<title>Grades</title>") || has("<title>bellwether</title>")));
}

// Under any name. The entries of `input` may be links to folders, as submissions often are.
bool is_part_of(const fs::path& file, const fs::path& input) {
  std::error_code error;
  if (fs::equivalent(file, input, error)) return true;
  for (const fs::directory_entry& top : fs::directory_iterator{input, error}) {
    if (fs::equivalent(file, top, error)) return true;
    fs::recursive_directory_iterator entry{top, fs::directory_options::skip_permission_denied, error};
    for (std::error_code ignored; !error && entry != end(entry); entry.increment(error))
      if (fs::equivalent(file, *entry, ignored)) return true;
  }
  return false;
}

}  // namespace

void refuse_to_replace_inputs(const std::vector<OutputPlace>& outputs, const fs::path& pages, const fs::path& place,
                              const Rubric& rubric) {
  std::error_code error;
  Paths inputs = tools_of_course(rubric);
  inputs.push_back(place);
  const auto is_read = [&](const fs::path& file) {
    return std::ranges::any_of(inputs, [&](const fs::path& input) { return is_part_of(file, input); });
  };
  for (const auto& [flag, path] : outputs)
    if (!OutputFile::is_in_place(path) && fs::is_regular_file(path, error) && !is_earlier_result(path) && is_read(path))
      throw BadInput(flag + ": " + path + " is a file of a submission or of the course, and would be overwritten; " +
                     "name another file");
  const bool among_submissions = !pages.empty() && fs::exists(pages, error) && is_read(pages);
  for (const fs::path& entry : entries_of(pages))
    if ((among_submissions || entry.extension() == ".html") && !is_earlier_result(entry))
      throw BadInput("--report: the pages of runs would go into " + pages.string() + ", which has your " +
                     entry.filename().string() + "; give the report another name");
}

}  // namespace tools
