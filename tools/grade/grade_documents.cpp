#include "tools/grade/grade_documents.hpp"

#include "sim/text/json.hpp"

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
          {"of", item.points},
          {"runs", score.results.runs},
          {"passed", score.results.passed},
          {"failure", failure_json(score.results.first_failed)}};
}

Json grade_json(const Rubric& rubric, const Grade& grade) {
  Json scenarios = Json::array();
  for (std::size_t i = 0; i < rubric.items.size(); ++i)
    scenarios.push_back(score_json(rubric.items[i], grade.scores[i]));
  const std::string& problem = grade.submission.problem;
  return {{"name", grade.submission.name},
          {"points", number(grade.points)},
          {"problem", problem.empty() ? Json() : Json(problem)},
          {"scenarios", std::move(scenarios)}};
}

JunitCase case_of(const RubricItem& item, const Grade& grade, const Score& score) {
  JunitCase one = junit_case(grade.submission.name, item.scenario, score.results);
  const std::string& problem = grade.submission.problem;
  if (!problem.empty()) one.failure = {"no-program", problem, problem};
  return one;
}

}  // namespace

Json grades_json(const Rubric& rubric, const std::vector<Grade>& grades, bool complete) {
  Json programs = Json::array();
  for (const Grade& grade : grades) programs.push_back(grade_json(rubric, grade));
  Json json{{"rubric", rubric.file}, {"points", number(rubric.points())}, {"programs", std::move(programs)}};
  if (!complete) json["interrupted"] = true;
  return json;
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
