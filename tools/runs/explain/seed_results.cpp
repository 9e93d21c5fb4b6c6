#include "tools/runs/explain/seed_results.hpp"

#include "sim/judge/verdict/names.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/runs/explain/rules.hpp"
#include "tools/runs/jobs/repeat_command.hpp"
#include "tools/runs/report/findings.hpp"
#include "tools/runs/report/rule_accounts.hpp"

namespace tools {

void SeedResults::add(const Result& result, const std::string& program) {
  ++runs;
  add_accounts(rules, result.outcome.judgement.rules);
  for (const sim::Note& note : result.outcome.judgement.notes)
    if (note.is_in_each_report()) notes.try_emplace(sim::topic_of(note.text), note.text);
  wall_s += result.wall_s;
  if (result.outcome.judgement.passed) {
    ++passed;
  } else if (!first_failed) {
    Finding finding = first_finding(result);
    for (const sim::Note& note : result.outcome.judgement.notes)
      if (note.kind == sim::Note::Kind::only_posix) finding.detail += "\n" + note.text;
    first_failed = {result.job.seed, finding.name, rule_of(finding.name), std::move(finding.detail),
                    repeat_command(program, result.job)};
  }
}

std::string text_of(const FailedRun& failed, const std::string& indent) {
  std::string detail;
  for (const char c : inert_text(failed.detail)) detail += c == '\n' ? "\n" + indent : std::string(1, c);
  return indent + "Rule: " + failed.rule + "\n" + indent + "What happened: " + detail + "\n" + indent +
         "repeat: " + failed.repeat + "\n";
}

JunitFailure junit_failure(const FailedRun& failed, const std::string& how_often) {
  return {.type = failed.violated,
          .message = failed.violated + " with seed " + std::to_string(failed.seed) + ": " +
                     failed.detail.substr(0, failed.detail.find('\n')),
          .text = how_often + "\n" + text_of(failed, "")};
}

JunitCase junit_case(const std::string& group, const sim::Scenario& scenario, const SeedResults& results) {
  JunitCase one{.group = group, .name = with_variant(scenario.name, scenario), .seconds = results.wall_s};
  for (const sim::RuleAccount& rule : results.rules) one.output += rule.name + ": " + account_text(rule) + "\n";
  for (const auto& [topic, note] : results.notes) one.output += note + "\n";
  const std::string how_often = std::to_string(results.passed) + " of " + sim::counted(results.runs, "run") + " passed";
  if (results.first_failed) one.failure = junit_failure(*results.first_failed, how_often);
  return one;
}

}  // namespace tools
