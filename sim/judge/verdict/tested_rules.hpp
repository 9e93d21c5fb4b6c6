// Whether a run, or a whole search, has put any rule to the test. One that has not must not pass.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/judge/verdict/verdict.hpp"

namespace sim {

// By rule: the runs in which it has judged anything. "monitor" stands for all rules of the nodes' monitors.
using TestedRules = std::map<std::string, std::uint64_t>;

TestedRules tested_rules(const Scenario& scenario, const std::vector<RuleAccount>& accounts);
bool has_tested_nothing(const TestedRules& rules);

// Fails the expectation `judged` if the run passes only because it has tested nothing.
void demand_any_test(const Scenario& scenario, Judgement& judgement);

}  // namespace sim
