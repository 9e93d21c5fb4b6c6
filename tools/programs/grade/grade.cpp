#include "tools/programs/grade/grade.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>

#include "sim/scenario/program_leaders.hpp"
#include "sim/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/scenario_files.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/grade/grade_documents.hpp"
#include "tools/programs/grade/grade_page.hpp"
#include "tools/programs/grade/grade_text.hpp"
#include "tools/programs/launch/test_programs.hpp"

namespace tools {
namespace {

// Otherwise each program would be blamed for what is wrong with the scenarios, or with this machine.
void check_scenarios(const Rubric& rubric) {
  std::vector<sim::Scenario> scenarios;
  scenarios.reserve(rubric.items.size());
  for (const RubricItem& item : rubric.items) scenarios.push_back(item.scenario);
  for (sim::Scenario& scenario : scenarios)  // a node in C++ brings its own pattern, which `true` does not
    if (sim::may_be_compiled_node(rubric.program) && scenario.observe.leader.empty()) scenario.observe.leader = "leads";
  attach_programs(scenarios, "true");
}

std::unique_ptr<OutputFile> open_output(const std::string& path) {
  return path.empty() ? nullptr : std::make_unique<OutputFile>(path);
}

void write(const std::unique_ptr<OutputFile>& file, const std::string& text) {
  file->write(text);
  file->commit();
}

// "grades-runs" for "dir/grades.html", in the same folder.
std::string folder_for_pages(const std::string& report) {
  return std::filesystem::path(report).stem().string() + "-runs";
}

void make_folder(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) throw BadInput(folder.string() + ": cannot be created: " + error.message());
}

// Prints grades as soon as they are known. False: Ctrl-C came first.
bool grade_programs(const Rubric& rubric, const std::vector<Submission>& programs, const GradeOptions& options,
                    std::vector<Grade>& grades) {
  const GradeTable table{rubric, programs, Style::of_stdout()};
  if (!options.json) std::cout << table.head() << std::flush;
  return grade_all(rubric, programs, options.grading, [&](const Grade& grade) {
    if (!options.json) std::cout << table.row(grade) << std::flush;
    if (!std::cout) throw BadInput("bellwether: stdout cannot be written; the programs that are left are not graded");
    grades.push_back(grade);
  });
}

void print(const Rubric& rubric, const std::vector<Grade>& grades, const Submissions& found, bool complete, bool json) {
  if (json) {
    std::cout << inert_json(grades_json(rubric, grades, found.left_out, complete).dump_lossy(2)) << '\n';
    return;
  }
  for (const Grade& grade : grades) print_text(std::cout, lost_points_text(rubric, grade, Style::of_stdout()));
}

Inputs inputs_of(const Rubric& rubric, const std::string& folder, const std::vector<Submission>& programs) {
  Inputs inputs{"an input", {rubric.file, folder}};
  for (const RubricItem& item : rubric.items)
    for (const std::string& file : files_of({item.scenario})) inputs.paths.push_back(file);
  for (const Submission& program : programs) inputs.paths.push_back(program.place);
  return inputs;
}

}  // namespace

ExitCode grade(GradeOptions options) {
  const Rubric rubric = load_rubric(options.rubric);
  const std::string pages = folder_for_pages(options.report);
  const std::filesystem::path pages_path = std::filesystem::path(options.report).parent_path() / pages;
  const Submissions found = find_submissions(
      options.folder, rubric, {options.junit, options.report, options.csv, pages_path, options.grading.keep});
  check_scenarios(rubric);
  prepare_outputs({{"--junit", options.junit}, {"--report", options.report}, {"--csv", options.csv}},
                  inputs_of(rubric, options.folder, found.programs), options.json);
  const std::unique_ptr<OutputFile> junit = open_output(options.junit), report = open_output(options.report),
                                    csv = open_output(options.csv);
  if (report && !OutputFile::is_in_place(options.report)) {
    options.grading.pages = pages_path;
    make_folder(options.grading.pages);
  }
  for (const std::string& file : found.left_out) print_text(std::cerr, "no submission, so not graded: " + file + '\n');
  catch_interrupts();
  std::vector<Grade> grades;
  const bool complete = grade_programs(rubric, found.programs, options, grades);
  std::error_code not_empty;
  if (report) std::filesystem::remove(options.grading.pages, not_empty);  // if no run has failed
  print(rubric, grades, found, complete, options.json);
  if (!complete) {
    std::cerr << "bellwether: interrupted; " << grades.size() << " of " << found.programs.size()
              << " programs are graded\n";
    return ExitCode::interrupted;
  }
  if (junit) write(junit, grades_junit(rubric, grades));
  if (report) write(report, grades_page(rubric, grades, found.left_out, pages));
  if (csv) write(csv, grades_csv(rubric, grades));
  const bool held =
      std::all_of(grades.begin(), grades.end(), [&](const Grade& one) { return one.points == rubric.points(); });
  return held ? ExitCode::held : ExitCode::failed;
}

}  // namespace tools
