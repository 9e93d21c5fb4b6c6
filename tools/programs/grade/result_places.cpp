#include "tools/programs/grade/result_places.hpp"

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
  return begin.starts_with("name,points,of,status,") || begin.starts_with("{\n  \"rubric\": ") ||
         (begin.starts_with("<?xml") && has("?>\n<testsuites>\n  <testsuite name=") && has("\" errors=\"0\" time=")) ||
         (begin.starts_with("<!doctype html>") && (has("<title>Grades</title>") || has("<title>bellwether</title>")));
}

bool would_be_lost(const std::string& output) {
  std::error_code missing;
  return !OutputFile::is_in_place(output) && fs::is_regular_file(output, missing) && !is_earlier_result(output);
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
  Paths inputs = inputs_of_course(rubric);
  inputs.push_back(place);
  const auto is_read = [&](const fs::path& file) {
    return std::ranges::any_of(inputs, [&](const fs::path& input) { return is_part_of(file, input); });
  };
  for (const OutputPlace& output : outputs)
    if (would_be_lost(output.path) && is_read(output.path))
      throw BadInput(output.flag + ": " + output.path +
                     " is a file of a submission or of the course, and would be overwritten; name another file");
  const bool among_submissions = !pages.empty() && fs::exists(pages, error) && is_read(pages);
  for (const fs::path& entry : entries_of(pages))
    if ((among_submissions || entry.extension() == ".html") && !is_earlier_result(entry))
      throw BadInput("--report: the pages of runs would go into " + pages.string() + ", which has your " +
                     entry.filename().string() + "; give the report another name");
}

Paths earlier_results_in(const fs::path& folder) {
  Paths results;
  for (const fs::path& file : files_in({folder})) {
    if (!is_among(file.extension(), " .csv .json .xml .html ") || !is_earlier_result(file)) continue;
    results.push_back(file);
    if (file.extension() == ".html") results.push_back(folder / folder_for_pages(file));
  }
  return results;
}

std::string folder_for_pages(const fs::path& report) {
  return report.stem().string() + "-runs";
}

}  // namespace tools
