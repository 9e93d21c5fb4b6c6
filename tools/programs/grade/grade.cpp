#include "tools/programs/grade/grade.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <set>

#include "sim/base/text/json.hpp"
#include "sim/scenario/program_leaders.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/base/output_file.hpp"
#include "tools/base/output_place.hpp"
#include "tools/base/terminal.hpp"
#include "tools/programs/grade/course_files.hpp"
#include "tools/programs/grade/grade_documents.hpp"
#include "tools/programs/grade/grade_page.hpp"
#include "tools/programs/grade/grade_text.hpp"
#include "tools/programs/grade/result_places.hpp"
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

void make_folder(const std::filesystem::path& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) throw BadInput(folder.string() + ": cannot be created: " + error.message());
}

void print_warnings(const Grade& grade) {
  std::set<std::string> told;
  for (const Score& score : grade.scores)
    for (const std::string& warning : score.warnings)
      if (told.insert(warning).second)
        print_text(std::cerr, inert_text("warning: " + grade.submission.name + ": " + warning, Keep::nothing) + '\n');
}

// Prints grades as soon as they are known. False: Ctrl-C came first.
bool grade_programs(const Rubric& rubric, const Roster& roster, const GradeOptions& options,
                    std::vector<Grade>& grades) {
  for (const std::string& file : roster.left_out())
    print_text(std::cerr, "no submission, so not graded: " + file + '\n');
  for (const std::string& note : roster.notes()) print_text(std::cerr, "warning: " + note + '\n');
  const GradeTable table{rubric, roster.programs(), Style::of_stdout()};
  if (!options.json) std::cout << table.head() << std::flush;
  const bool complete = grade_all(rubric, roster, options.grading, [&](const Grade& grade) {
    print_warnings(grade);
    if (!options.json) std::cout << table.row(grade) << std::flush;
    if (!std::cout) throw BadInput("bellwether: stdout cannot be written; the programs that are left are not graded");
    grades.push_back(grade);
  });
  if (!options.json) std::cout << table.files(grades);
  return complete;
}

void print(const Rubric& rubric, const std::vector<Grade>& grades, const Roster& roster, bool complete, bool json) {
  if (json) {
    std::cout << inert_json(grades_json(rubric, grades, roster.left_out(), complete).dump_lossy(2)) << '\n';
    return;
  }
  for (const Grade& grade : grades) print_text(std::cout, lost_points_text(rubric, grade, Style::of_stdout()));
}

void check_outputs(const GradeOptions& options, const Rubric& rubric) {
  const std::vector<OutputPlace> outputs{
      {"--junit", options.junit}, {"--report", options.report}, {"--csv", options.csv}};
  Inputs inputs{"an input", {}};
  if (std::error_code missing; std::filesystem::is_regular_file(options.folder, missing))
    inputs.paths.push_back(options.folder);
  for (const std::filesystem::path& file : texts_of_course(rubric)) inputs.paths.push_back(file);
  prepare_outputs(outputs, inputs, options.json);
  refuse_to_replace_inputs(outputs, options.grading.pages, options.folder, rubric);
}

// Stdout and stderr may be files, too.
Paths secrets_of(const GradeOptions& options, const Rubric& rubric) {
  Paths secrets = texts_of_course(rubric);
  secrets.insert(secrets.end(), {"/dev/stdout", "/dev/stderr"});
  for (const std::string& result : {options.junit, options.report, options.csv, options.grading.pages})
    if (!result.empty()) secrets.emplace_back(result);
  for (const auto& folder : Paths{".", options.folder, std::filesystem::absolute(rubric.file).parent_path()})
    std::ranges::copy(earlier_results_in(folder), std::back_inserter(secrets));
  return secrets;
}

}  // namespace

ExitCode grade(GradeOptions options) {
  const Rubric rubric = load_rubric(options.rubric);
  const std::string pages = folder_for_pages(options.report);
  if (!options.report.empty() && !OutputFile::is_in_place(options.report))
    options.grading.pages = std::filesystem::path(options.report).parent_path() / pages;
  check_outputs(options, rubric);
  Submissions found =
      find_submissions(options.folder, rubric,
                       {options.junit, options.report, options.csv, options.grading.pages, options.grading.keep});
  check_scenarios(rubric);
  const std::unique_ptr<OutputFile> junit = open_output(options.junit), report = open_output(options.report),
                                    csv = open_output(options.csv);
  options.grading.secrets = secrets_of(options, rubric);
  catch_interrupts();
  Roster roster{rubric, options.grading};
  const bool prepared = roster.prepare(std::move(found));
  if (!options.grading.pages.empty()) make_folder(options.grading.pages);
  std::vector<Grade> grades;
  const bool complete = prepared && grade_programs(rubric, roster, options, grades);
  std::error_code not_empty;
  std::filesystem::remove(options.grading.pages, not_empty);  // if no run has failed
  print(rubric, grades, roster, complete, options.json);
  if (!complete) {
    std::cerr << "bellwether: interrupted; " << grades.size() << " of " << roster.programs().size()
              << " programs are graded\n";
    return ExitCode::interrupted;
  }
  if (junit) write(junit, grades_junit(rubric, grades));
  if (report) write(report, grades_page(rubric, grades, roster.left_out(), pages));
  if (csv) write(csv, grades_csv(rubric, grades));
  const bool held =
      std::all_of(grades.begin(), grades.end(), [&](const Grade& one) { return one.points == rubric.points(); });
  return held ? ExitCode::held : ExitCode::failed;
}

}  // namespace tools
