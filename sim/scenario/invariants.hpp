// The invariants that every run is checked for, and the rules of tests of programs, each described once. Checkers:
// sim/judge.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sim {

// What searches, the shrinker and the debugger need to know about a kind of failure.
namespace failure {

constexpr unsigned kOmission = 1U << 0;       // something has not happened, so a smaller run must leave it a chance
constexpr unsigned kNeedsWholeRun = 1U << 1;  // and as much time
constexpr unsigned kMayBeUntested = 1U << 2;  // faults alone can cause it, and then the run says nothing
constexpr unsigned kMayBeChance = 1U << 3;    // so can the seed
constexpr unsigned kNeedsLinksAtEnd = 1U << 4;
constexpr unsigned kMayNeedTime = 1U << 5;  // it is judged at the end, when retries may still be due
constexpr unsigned kShownByLine = 1U << 6;  // the last line of output
constexpr unsigned kOfNoNode = 1U << 7;
constexpr unsigned kNeedsLoad = 1U << 8;  // an omission that fewer requests could cause, too
constexpr unsigned kHasCases = 1U << 9;   // a run may have none of them, and then passes without testing the rule

}  // namespace failure

struct InvariantRule {
  std::string name;  // as in `expect` and in `violation` records
  std::string rule;  // what must always hold, in a sentence or two
  unsigned traits = 0;  // of its violation
};

// Those of the group first, then those of the applications.
const std::vector<InvariantRule>& invariants();
const std::vector<InvariantRule>& test_rules();

// `signature`: the name of a rule, or `expect NAME`.
bool failure_is(std::string_view signature, unsigned any_trait);

// The verdict says how many cases of this rule a run of programs or servers has judged.
bool counts_cases(std::string_view rule);

constexpr const char* kCommandRule = "command";
constexpr const char* kNotRepeatable = "not-repeatable";
constexpr const char* kPatternUnmatched = "pattern-unmatched";
// A rule of tests that stands for the expectation `faults`, so that it can be tolerated.
constexpr const char* kMissedFault = "missed-fault";

}  // namespace sim
