#include "tools/runs/explain/explain_report.hpp"

#include "sim/base/text/json.hpp"
#include "sim/scenario/node_traits.hpp"
#include "tools/runs/jobs/repeat_command.hpp"

namespace tools {
namespace {

Json thread_json(const ExplanationThread& thread) {
  Json steps = Json::array();
  for (const ExplanationStep& step : thread.steps)
    steps.push_back({{"at", step.at.ns},
                     {"text", step.text},
                     {"witness", step.evidence},
                     {"place", step.record == kNoRecord ? Json() : Json(step.record)}});
  return {{"title", thread.title}, {"steps", std::move(steps)}};
}

Json explanation_json(const Explanation& explanation) {
  Json threads = Json::array();
  for (const ExplanationThread& thread : explanation.threads) threads.push_back(thread_json(thread));
  Json json{{"invariant", explanation.invariant}, {"at", explanation.at.ns},          {"rule", explanation.rule},
            {"breach", explanation.breach},       {"declared", explanation.declared}, {"threads", std::move(threads)}};
  if (const auto& completion = explanation.completion)
    json["completed_by"] = completion->record == kNoRecord ? Json() : Json(completion->record);
  return json;
}

}  // namespace

std::string explanations_text(const std::vector<Explanation>& explanations, const Job& job, const std::string& program,
                              const Style& style, std::size_t width) {
  const std::string debug = node_traits(*job.scenario).make_calls ? debug_command(program, job) : "";
  std::string out;
  for (const Explanation& explanation : explanations) {
    std::vector<std::string> lines = lines_of(explanation, width - 2, debug);
    lines.front() = (explanation.declared ? "·" : style.red("✗")) + std::string(" ") + style.bold(lines.front());
    for (const std::string& line : lines) out += line + "\n";
    out += "\n";
  }
  if (explanations.empty())
    out = style.mark(true) + " nothing is violated, and no expectation fails; `run` says what was tested\n";
  if (!debug.empty() && !explanations.empty()) out += "stop at [N]: " + debug + " --record N\n";
  return out + "repeat: " + repeat_command(program, job) + "\n";
}

Json explanations_json(const std::vector<Explanation>& explanations, const Job& job, const std::string& program) {
  Json list = Json::array();
  for (const Explanation& explanation : explanations) list.push_back(explanation_json(explanation));
  return {{"scenario", job.scenario->name},
          {"file", job.scenario->file},
          {"seed", job.seed},
          {"explanations", std::move(list)},
          {"repeat", repeat_command(program, job)}};
}

}  // namespace tools
