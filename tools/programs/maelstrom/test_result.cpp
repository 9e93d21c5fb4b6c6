#include "tools/programs/maelstrom/test_result.hpp"

#include <algorithm>
#include <map>

#include "sim/judge/verdict/names.hpp"
#include "tools/programs/launch/second_run.hpp"
#include "tools/runs/report/program_stats.hpp"
#include "tools/runs/report/rule_accounts.hpp"

namespace tools {
namespace {

std::vector<sim::Violation> problems_of(const Result& result) {
  std::vector<sim::Violation> problems = result.outcome.judgement.violations;
  for (const sim::Expectation& expectation : result.outcome.judgement.expectations)
    if (!expectation.held) problems.push_back({expectation.name, result.outcome.end, expectation.detail});
  return problems;
}

// Where two nodes part, all that follows differs too: the first few problems of a kind say enough.
std::string problems_text(const Result& result, const Style& style) {
  constexpr std::size_t kShown = 5;
  const sim::Judgement& judgement = result.outcome.judgement;
  std::uint64_t others = judgement.violation_count - judgement.violations.size();
  std::map<std::string, std::size_t> seen;
  std::string text;
  for (const sim::Violation& problem : problems_of(result))
    if (++seen[problem.invariant] <= kShown)
      text += "  " + style.bold(problem.invariant) + ": " + problem.detail + "\n";
    else
      ++others;
  return others == 0 ? text : text + "  and " + sim::counted(others, "other") + " of these kinds\n";
}

const char* summary_of(const sim::Judgement& judgement) {
  if (judgement.passed) return "everything looks good";
  const auto is_untested = [](const sim::Expectation& one) { return one.held || one.name == "judged"; };
  return judgement.violations.empty() && std::ranges::all_of(judgement.expectations, is_untested) ? "not tested"
                                                                                                  : "wrong";
}

}  // namespace

Json json_of(const Result& result) {
  Json problems = Json::array();
  for (const sim::Violation& problem : problems_of(result))
    problems.push_back({{"what", problem.invariant}, {"detail", problem.detail}, {"at", problem.at.ns}});
  Json json{{"valid", result.outcome.judgement.passed},
            {"repeatable", result.repeatable ? Json(*result.repeatable) : Json()},
            {"digest", digest_of(result.outcome).hex()},
            {"seed", result.job.seed},
            {"problems", std::move(problems)},
            {"rules", accounts_json(result.outcome.judgement.rules)},
            {"stats", program_stats_json(result.outcome)}};
  if (!result.outcome.programs.warnings.empty()) json["warnings"] = result.outcome.programs.warnings;
  if (!result.outcome.judgement.notes.empty()) json["notes"] = texts_of(result.outcome.judgement.notes);
  return json;
}

std::string text_of(const Result& result, const Style& style) {
  std::string text = style.mark(result.outcome.judgement.passed) + " seed " + std::to_string(result.job.seed) + ": " +
                     summary_of(result.outcome.judgement) + "\n";
  for (const sim::Note& note : result.outcome.judgement.notes) text += "  " + style.yellow("! " + note.text) + "\n";
  text += problems_text(result, style) + program_stats_text(result.outcome);
  if (result.repeatable == true) text += "  repeatable: a second run with this seed was the same\n";
  return text + program_warnings_text(result.outcome, style);
}

}  // namespace tools
