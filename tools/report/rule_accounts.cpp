#include "tools/report/rule_accounts.hpp"

#include <algorithm>

#include "sim/check/names.hpp"
#include "sim/scenario/invariants.hpp"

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

// An expectation that was not tested has a note of its own.
std::string untested_text(const sim::Judgement& judgement, const Style& style) {
  const bool unsettled = std::ranges::count(judgement.notes, sim::kNeverSettled) > 0;
  const auto lacked_time = [&](const sim::RuleAccount& rule) {
    return unsettled && (rule.name == "bully" || rule.name == "liveness" || rule.name == "stability");
  };
  const auto is_untested = [](const sim::RuleAccount& rule) {
    return rule.status() == Status::untested && !rule.is_expectation();
  };
  const auto line = [&](const std::string& status, const std::string& why, const auto& fits) {
    const std::string names = names_of(judgement.rules, fits);
    return names.empty() ? "" : "  " + style.faint("· " + status + ": " + names + " (" + why + ")") + "\n";
  };
  return line("not tested", "nothing to judge in this run",
              [&](const auto& rule) { return is_untested(rule) && !lacked_time(rule); }) +
         line("not tested", "these need a longer time without faults",
              [&](const auto& rule) { return is_untested(rule) && lacked_time(rule); }) +
         line("barely tested", "exempt over 90% of the time that counts; see --details",
              [](const auto& rule) { return rule.status() == Status::barely_tested; });
}

Json accounts_json(const std::vector<sim::RuleAccount>& rules) {
  Json list = Json::array();
  for (const sim::RuleAccount& rule : rules) {
    Json skipped = Json::object();
    for (std::size_t i = 0; i < sim::kExemptions; ++i)
      if (rule.skipped.counts[i] > 0) skipped[std::string{sim::kExemptionRules[i].name}] = rule.skipped.counts[i];
    list.push_back(
        {{"name", rule.name}, {"status", name_of(rule.status())}, {"judged", rule.judged}, {"skipped", skipped}});
  }
  return list;
}

void add_accounts(std::vector<sim::RuleAccount>& sum, const std::vector<sim::RuleAccount>& more) {
  for (const sim::RuleAccount& rule : more) {
    auto same = std::ranges::find(sum, rule.name, &sim::RuleAccount::name);
    if (same == sum.end()) same = sum.insert(same, sim::RuleAccount{rule.name});
    if (rule.judged > 0) same->barely = rule.barely && (same->barely || same->judged == 0);
    same->judged += rule.judged;
    same->failed = same->failed || rule.failed;
    for (std::size_t i = 0; i < sim::kExemptions; ++i) same->skipped.counts[i] += rule.skipped.counts[i];
  }
}

}  // namespace tools
