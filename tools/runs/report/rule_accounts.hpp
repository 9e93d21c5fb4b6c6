// What each rule has judged, as text and as JSON.
#pragma once

#include <string>
#include <vector>

#include "sim/base/text/json.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "tools/base/style.hpp"

namespace tools {

// Lines for a verdict; empty if there is nothing to say.
std::string held_text(const std::vector<sim::RuleAccount>& rules, const Style& style);  // names the invariants
std::string held_summary(const std::vector<sim::RuleAccount>& rules,
                         const Style& style);  // counts them, and names the expectations
std::string skipped_text(const std::vector<sim::RuleAccount>& rules, const Style& style);
std::string untested_text(const sim::Judgement& judgement, const Style& style);  // or barely tested

// Of rules that were not tested: "causal (needs ...); progress, stability (off under ...)".
std::string with_causes(const std::vector<sim::RuleAccount>& rules);

Json accounts_json(const std::vector<sim::RuleAccount>& rules);

// "held; judged 12; skipped: bad_link 3"
std::string account_text(const sim::RuleAccount& rule);

// Adds the accounts of one more run, by their names.
void add_accounts(std::vector<sim::RuleAccount>& sum, const std::vector<sim::RuleAccount>& more);

}  // namespace tools
