#include "sim/judge/verdict/tested_rules.hpp"

#include <algorithm>

#include "sim/base/text/group_text.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/request_rates.hpp"
#include "sim/scenario/saved_failure.hpp"

namespace sim {
namespace {

// Nodes that print nothing keep `never`, and without any other rule a test asks only that they do not end.
bool needs_case(const std::string& rule) {
  return rule != "never" && !rule.starts_with(kSometimes);
}

}  // namespace

TestedRules tested_rules(const Scenario& scenario, const std::vector<RuleAccount>& accounts) {
  TestedRules tested;
  for (const RuleAccount& rule : accounts)
    if (rule.name != "expect faults") tested[rule.name] = rule.judged > 0 ? 1 : 0;
  if (scenario.test && scenario.test->has_monitor) {
    const auto is_of_monitor = [](const auto& rule) { return is_monitor_rule(rule.first) && rule.second > 0; };
    tested["monitor"] = std::ranges::any_of(tested, is_of_monitor) ? 1 : 0;
  }
  return tested;
}

bool has_tested_nothing(const TestedRules& rules) {
  const auto is_tested = [](const auto& rule) { return rule.second > 0 && !rule.first.starts_with(kSometimes); };
  return std::ranges::none_of(rules, is_tested) &&
         std::ranges::any_of(rules, needs_case, &TestedRules::value_type::first);
}

// A saved failure lists under `judged` all that it must test. One of an earlier release may list nothing.
void demand_any_test(const Scenario& scenario, Judgement& judgement) {
  if (!judgement.passed || judgement.violation_count > 0) return;
  if (has_defaults_of_saved_failure(scenario) || !scenario.expect.judged.empty()) return;
  const TestedRules tested = tested_rules(scenario, judgement.rules);
  if (!has_tested_nothing(tested)) return;
  std::vector<std::string> rules;
  for (const auto& [rule, runs] : tested)
    if (needs_case(rule)) rules.push_back(rule);
  const bool asks_nothing = has_clients(scenario) && !makes_requests(scenario);
  Expectation answer{"judged", false,
                     "nothing was tested: the run has no case for " + tools::list_text(rules) +
                         (asks_nothing ? ", since the test makes no request; that says nothing about the nodes" : ""),
                     Reason::no_case};
  judgement.passed = false;
  judgement.rules.push_back(answer.account());
  judgement.expectations.push_back(std::move(answer));
}

}  // namespace sim
