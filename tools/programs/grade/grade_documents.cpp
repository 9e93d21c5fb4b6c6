#include "tools/programs/grade/grade_documents.hpp"

#include "sim/base/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/statistics/csv_cells.hpp"

namespace tools {
namespace {

double number(Points points) {
  return static_cast<double>(points.hundredths) / 100;
}

Json failure_json(const std::optional<FailedRun>& failed) {
  if (!failed) return nullptr;
  return {{"seed", failed->seed},
          {"invariant", failed->violated},
          {"rule", failed->rule},
          {"detail", failed->detail},
          {"repeat", failed->repeat}};
}

Json score_json(const RubricItem& item, const Score& score) {
  return {{"scenario", item.scenario.name},
          {"file", item.scenario.file},
          {"points", number(score.points)},
          {"of", item.points.hundredths % 100 == 0 ? Json(item.points.hundredths / 100) : Json(number(item.points))},
          {"runs", score.results.runs},
          {"passed", score.results.passed},
          {"failure", failure_json(score.results.first_failed)}};
}

Json grade_json(const Rubric& rubric, const Grade& grade) {
  Json scenarios = Json::array();
  for (std::size_t i = 0; i < rubric.items.size(); ++i)
    scenarios.push_back(score_json(rubric.items[i], grade.scores[i]));
  const std::string& problem = grade.submission.problem;
  const std::string& file = grade.submission.program.file;
  return {{"name", grade.submission.name},
          {"file", file.empty() ? Json() : Json(file)},
          {"points", number(grade.points)},
          {"status", grade.status()},
          {"problem", problem.empty() ? Json() : Json(problem)},
          {"scenarios", std::move(scenarios)}};
}

JunitCase case_of(const RubricItem& item, const Grade& grade, const Score& score) {
  JunitCase one = junit_case(grade.submission.name, item.scenario, score.results);
  const std::string& problem = grade.submission.problem;
  if (!problem.empty()) one.failure = {"no-program", problem.substr(0, problem.find('\n')), problem};
  if (problem.empty()) one.output.insert(0, "file: " + grade.submission.program.file + "\n");
  if (one.failure && grade.status() == "did not start") one.failure->message.insert(0, "did not start: ");
  return one;
}

}  // namespace

Json grades_json(const Rubric& rubric, const std::vector<Grade>& grades, const std::vector<std::string>& left_out,
                 bool complete) {
  Json programs = Json::array();
  for (const Grade& grade : grades) programs.push_back(grade_json(rubric, grade));
  Json json{{"rubric", rubric.file}, {"points", number(rubric.points())}, {"programs", std::move(programs)}};
  json["left_out"] = left_out;
  if (!complete) json["interrupted"] = true;
  return json;
}

std::string grades_csv(const Rubric& rubric, const std::vector<Grade>& grades) {
  std::vector<std::string> head{"name", "points", "of", "status"};
  for (const RubricItem& item : rubric.items)
    head.push_back(std::to_string(head.size() - 3) + " " + item.scenario.name);
  head.insert(head.end(), {"reason", "file"});
  std::string text = csv_row(head);
  for (const Grade& grade : grades) {
    std::vector<std::string> cells{grade.submission.name, show(grade.points), show(rubric.points()), grade.status()};
    std::string reason = grade.submission.problem;
    for (const Score& score : grade.scores) {
      cells.push_back(show(score.points));
      if (const auto& failed = score.results.first_failed; failed && reason.empty()) reason = failed->violated;
    }
    cells.push_back(inert_text(reason.substr(0, reason.find('\n'))));
    cells.push_back(grade.submission.program.file);
    text += csv_row(cells);
  }
  return text;
}

std::string grades_junit(const Rubric& rubric, const std::vector<Grade>& grades) {
  std::vector<JunitSuite> suites;
  for (const Grade& grade : grades) {
    JunitSuite& suite = suites.emplace_back(JunitSuite{grade.submission.name, {}});
    for (std::size_t i = 0; i < rubric.items.size(); ++i)
      suite.cases.push_back(case_of(rubric.items[i], grade, grade.scores[i]));
  }
  return junit_xml(suites);
}

}  // namespace tools
