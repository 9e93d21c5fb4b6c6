// What each rule has judged, as text and as JSON.
#pragma once

#include <string>
#include <vector>

#include "sim/check/rule_account.hpp"
#include "sim/text/json.hpp"
#include "tools/base/style.hpp"

namespace tools {

// Lines for a verdict: the rules that held, those that judged nothing, and what any has skipped. Failures and
// expectations have lines of their own.
std::string accounts_text(const std::vector<sim::RuleAccount>& rules, const Style& style);
Json accounts_json(const std::vector<sim::RuleAccount>& rules);

// "held; judged 12; skipped: bad_link 3"
std::string account_text(const sim::RuleAccount& rule);

// Adds the accounts of one more run, by their names.
void add_accounts(std::vector<sim::RuleAccount>& sum, const std::vector<sim::RuleAccount>& more);

}  // namespace tools
