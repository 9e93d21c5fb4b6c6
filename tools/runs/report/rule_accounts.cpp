#include "tools/runs/report/rule_accounts.hpp"

#include <algorithm>
#include <set>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/runs/report/judged_time.hpp"

namespace tools {
namespace {

std::string skipped_text(const sim::Skipped& skipped) {
  std::string text;
  for (std::size_t i = 0; i < sim::kExemptions; ++i) {
    if (skipped.counts[i] == 0) continue;
    text += text.empty() ? "; skipped: " : ", ";
    text.append(sim::kExemptionRules[i].name).append(" ").append(std::to_string(skipped.counts[i]));
  }
  return text;
}

using Status = sim::RuleAccount::Status;

// Of the rules for which `fits` holds, with commas.
std::string names_of(const std::vector<sim::RuleAccount>& rules, const auto& fits) {
  std::string names;
  for (const sim::RuleAccount& rule : rules)
    if (fits(rule))
      names += (names.empty() ? "" : ", ") + rule.name.substr(rule.is_expectation() ? rule.name.find(' ') + 1 : 0);
  return names;
}

bool is_held_invariant(const sim::RuleAccount& rule) {
  return rule.status() == Status::held && !rule.is_expectation();
}

// If the judge knows no cause in the run, what the rule judges.
std::string cause_of(const sim::RuleAccount& rule) {
  if (!rule.why.empty()) return rule.why;
  if (rule.name == "monitor") return "needs a shared object whose monitor calls require(), in correct runs too";
  const std::string_view needed = sim::rule_named(rule.name).tested_by;
  return needed.empty() ? "nothing to judge" : "needs " + std::string{needed};
}

// "bully, liveness (CAUSE)" for each cause.
std::vector<std::string> by_cause(const std::vector<sim::RuleAccount>& rules) {
  std::vector<std::string> groups;
  std::set<std::string> told;
  for (const sim::RuleAccount& rule : rules) {
    const std::string cause = cause_of(rule);
    if (told.insert(cause).second)
      groups.push_back(names_of(rules, [&](const auto& other) { return cause_of(other) == cause; }) + " (" + cause +
                       ")");
  }
  return groups;
}

}  // namespace

std::string account_text(const sim::RuleAccount& rule) {
  return std::string{name_of(rule.status())} + "; judged " + std::to_string(rule.judged) + skipped_text(rule.skipped);
}

std::string held_text(const std::vector<sim::RuleAccount>& rules, const Style& style) {
  const std::string held = names_of(rules, is_held_invariant);
  return held.empty() ? "" : "  " + style.mark(true) + " held: " + held + "\n";
}

std::string held_summary(const std::vector<sim::RuleAccount>& rules, const Style& style) {
  const auto is_counted = [](const auto& rule) { return is_held_invariant(rule) && rule.name != sim::kCommandRule; };
  const auto invariants = static_cast<std::size_t>(std::ranges::count_if(rules, is_counted));
  const std::string met = names_of(rules, [](const sim::RuleAccount& rule) {
    return rule.status() == Status::held && (rule.is_expectation() || rule.name == sim::kCommandRule) &&
           rule.name != "expect faults";
  });
  if (invariants == 0) return met.empty() ? "" : "  " + style.mark(true) + " as expected: " + met + "\n";
  return "  " + style.mark(true) + " " + sim::counted(invariants, "invariant") + " held" +
         (met.empty() ? "" : "; as expected: " + met) + "\n";
}

std::string skipped_text(const std::vector<sim::RuleAccount>& rules, const Style& style) {
  std::string lines;
  for (const sim::RuleAccount& rule : rules)
    if (!skipped_text(rule.skipped).empty())
      lines += "  " + style.faint("· " + rule.name + ": " + account_text(rule)) + "\n";
  return lines;
}

std::string with_causes(const std::vector<sim::RuleAccount>& rules) {
  std::string text;
  for (const std::string& group : by_cause(rules)) text += (text.empty() ? "" : "; ") + group;
  return text;
}

// An expectation that was not tested has a note of its own.
std::string untested_text(const sim::Judgement& judgement, const Style& style) {
  std::vector<sim::RuleAccount> not_for_file, untested, barely;
  for (const sim::RuleAccount& rule : judgement.rules) {
    if (rule.status() == Status::untested && !rule.is_expectation())
      (rule.applies ? untested : not_for_file).push_back(rule);
    if (rule.status() != Status::barely_tested) continue;
    barely.push_back(rule);
    if (!rule.why.empty()) continue;
    const auto time = std::ranges::find(judgement.judged, rule.name, &sim::JudgedTime::invariant);
    barely.back().why = time == judgement.judged.end() ? "exempt for over 90% of the run"
                                                       : barely_judged_text(*time) + "; see --details";
  }
  const auto line = [&](Status status, const std::string& text) {
    return "  " + style.faint("· " + std::string{name_of(status)} + ": " + text) + "\n";
  };
  std::string lines = not_for_file.empty() ? "" : line(Status::untested, with_causes(not_for_file));
  for (const std::string& group : by_cause(untested)) lines += line(Status::untested, group);
  for (const std::string& group : by_cause(barely)) lines += line(Status::barely_tested, group);
  return lines;
}

Json accounts_json(const std::vector<sim::RuleAccount>& rules) {
  Json list = Json::array();
  for (const sim::RuleAccount& rule : rules) {
    Json skipped = Json::object();
    for (std::size_t i = 0; i < sim::kExemptions; ++i)
      if (rule.skipped.counts[i] > 0) skipped[std::string{sim::kExemptionRules[i].name}] = rule.skipped.counts[i];
    list.push_back(
        {{"name", rule.name}, {"status", name_of(rule.status())}, {"judged", rule.judged}, {"skipped", skipped}});
    if (rule.status() == Status::untested && !rule.is_expectation()) list.back()["why"] = cause_of(rule);
  }
  return list;
}

void add_accounts(std::vector<sim::RuleAccount>& sum, const std::vector<sim::RuleAccount>& more) {
  for (const sim::RuleAccount& rule : more) {
    auto same = std::ranges::find(sum, rule.name, &sim::RuleAccount::name);
    if (same == sum.end()) same = sum.insert(same, sim::RuleAccount{rule.name});
    if (rule.judged > 0) same->barely = rule.barely && (same->barely || same->judged == 0);
    same->judged += rule.judged;
    same->is_about_end = rule.is_about_end;
    same->failed = same->failed || rule.failed;
    for (std::size_t i = 0; i < sim::kExemptions; ++i) same->skipped.counts[i] += rule.skipped.counts[i];
  }
}

}  // namespace tools
