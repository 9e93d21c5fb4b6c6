#include "tools/programs/grade/score.hpp"

#include <utility>

#include "tools/runs/report/rule_accounts.hpp"

namespace tools {

void Score::add(Score next) {
  results.runs += next.results.runs;
  results.passed += next.results.passed;
  results.wall_s += next.results.wall_s;
  add_accounts(results.rules, next.results.rules);
  results.notes.merge(next.results.notes);
  if (!results.first_failed) {
    results.first_failed = std::move(next.results.first_failed);
    page = std::move(next.page);
  }
  started = started || next.started;
  is_final = next.is_final;
  if (warnings.empty()) warnings = std::move(next.warnings);
}

Score score_without_result(FailedRun failed) {
  Score score;
  score.started = failed.violated != kNoStart;
  score.is_final = failed.violated == kNoStart || failed.violated == kTimeLimit;
  score.results.runs = 1;
  score.results.first_failed = std::move(failed);
  return score;
}

Json run_as_json(const Score& score) {
  Json rules = Json::array();
  for (const sim::RuleAccount& rule : score.results.rules)
    rules.push_back({{"name", rule.name},
                     {"judged", rule.judged},
                     {"failed", rule.failed},
                     {"skipped", rule.skipped.counts},
                     {"barely", rule.barely},
                     {"is_about_end", rule.is_about_end}});
  Json json{{"started", score.started},
            {"final", score.is_final},
            {"wall_s", score.results.wall_s},
            {"notes", score.results.notes},
            {"rules", std::move(rules)}};
  if (const auto& failed = score.results.first_failed)
    json["failure"] = {{"violated", failed->violated}, {"rule", failed->rule}, {"detail", failed->detail}};
  return json;
}

Score run_from_json(const Json& json) {
  Score score;
  json.at("started").get_to(score.started);
  json.at("final").get_to(score.is_final);
  SeedResults& results = score.results;
  json.at("wall_s").get_to(results.wall_s);
  json.at("notes").get_to(results.notes);
  for (const Json& given : json.at("rules")) {
    sim::RuleAccount& rule = results.rules.emplace_back();
    given.at("name").get_to(rule.name);
    given.at("judged").get_to(rule.judged);
    given.at("failed").get_to(rule.failed);
    given.at("barely").get_to(rule.barely);
    given.at("is_about_end").get_to(rule.is_about_end);
    for (std::size_t i = 0; i < sim::kExemptions; ++i) given.at("skipped").at(i).get_to(rule.skipped.counts[i]);
  }
  if (json.contains("failure")) {
    const Json& failure = json.at("failure");
    results.first_failed = {.violated = failure.at("violated").text(),
                            .rule = failure.at("rule").text(),
                            .detail = failure.at("detail").text(),
                            .repeat = ""};
  }
  results.runs = 1;
  results.passed = results.first_failed ? 0 : 1;
  return score;
}

}  // namespace tools
