#include "tools/runs/report/recurrence.hpp"

#include <set>

#include "sim/judge/verdict/names.hpp"

namespace tools {

void Recurrence::add(const Result& result) {
  if (result.job.mode != Mode::live) return;
  if (runs_ == 0) finding_ = result.job.scenario->saved_failure;
  if (!finding_.empty()) failures_.try_emplace(finding_);
  of_programs_ = result.job.scenario->test.has_value();
  ++runs_;
  std::set<std::string> rules;
  for (const sim::Violation& violation : result.outcome.judgement.violations) rules.insert(violation.invariant);
  for (const sim::Expectation& expectation : result.outcome.judgement.expectations)
    if (!expectation.held) rules.insert("expect " + expectation.name);
  for (const std::string& rule : rules) ++failures_[rule];
}

std::string Recurrence::text(const std::string& indent) const {
  if (finding_.empty() && (runs_ < 2 || !of_programs_)) return "";
  std::string lines;
  for (const auto& [rule, count] : failures_)
    lines += indent + rule + (rule == finding_ ? " recurred in " : " occurred in ") + std::to_string(count) + " of " +
             sim::counted(runs_, "run") + "\n";
  return lines + indent +
         "a live pass refutes nothing: real timing need not meet the moment that the simulator found\n";
}

}  // namespace tools
