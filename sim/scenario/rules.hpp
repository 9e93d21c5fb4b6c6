// A rule is a row: an invariant (invariants.hpp), a rule of tests of programs (test_rules.cpp) or an expectation
// (rules.cpp). Other code asks the row, and names a rule only to judge it. The checkers are in sim/judge.
#pragma once

#include <span>
#include <string_view>

namespace sim {

struct Expect;
struct Scenario;

// What searches, the shrinker and the debugger need to know about a kind of failure.
namespace failure {

constexpr unsigned kOmission = 1U << 0;       // something has not happened, so a smaller run must leave it a chance
constexpr unsigned kNeedsWholeRun = 1U << 1;  // and as much time
constexpr unsigned kShownByLine = 1U << 2;    // the last line of output
constexpr unsigned kOfNoNode = 1U << 3;
constexpr unsigned kNeedsLoad = 1U << 4;  // an omission that fewer requests could cause, too
constexpr unsigned kHasCases = 1U << 5;   // a run may have none of them, and then passes without testing the rule
}  // namespace failure

// How an invariant is judged. Built-in nodes are judged by all; programs and servers write no records of votes.
namespace judged {
constexpr unsigned kByDeliveries = 1U << 0;  // also of programs and servers that deliver events
constexpr unsigned kInOneOrder = 1U << 1;    // but not in a test that lets each node have an order of its own
constexpr unsigned kByLeaders = 1U << 2;     // also of those that say when they lead
constexpr unsigned kWhenSettled = 1U << 3;   // only `expect.settle` after the last disturbance
constexpr unsigned kUnasked = 1U << 4;       // even if `expect.invariants` does not list it
// Other expectations of programs and servers are answered at `duration`.
constexpr unsigned kThroughOvertime = 1U << 5;
constexpr unsigned kOnceItHolds = 1U << 6;  // with `expect.overtime`
}  // namespace judged

// What a scenario must have for a rule to apply.
struct Need {
  bool (*is_met)(const Scenario&) = nullptr;  // null: it applies to all
  std::string_view lack{};                    // for a warning; "": there is none
};

struct Rule {
  std::string_view name{};     // as in `expect` and in `violation` records; of an expectation: "expect KEY"
  std::string_view meaning{};  // what must hold, in a sentence or two; "": what the key of the expectation says
  unsigned traits = 0;         // of its failure
  unsigned judged = 0;
  Need need{};
  std::string_view tested_by{};     // what a run needs to test it, for the note of one that has not
  void (*drop)(Expect&) = nullptr;  // from a shrunk file that fails by another rule; null: it stays

  [[nodiscard]] bool is(unsigned any_trait) const { return (traits & any_trait) != 0; }
  [[nodiscard]] bool is_judged(unsigned any_way) const { return (judged & any_way) != 0; }
  [[nodiscard]] bool applies_to(const Scenario& scenario) const {
    return need.is_met == nullptr || need.is_met(scenario);
  }
};

std::span<const Rule> test_rules();
// The rules of monitors share their rows, and so do the names that no table has.
const Rule& rule_named(std::string_view name);
// The verdict says how many cases of this rule a run of programs or servers has judged.
bool counts_cases(std::string_view name);

constexpr const char* kCommandRule = "command";
constexpr const char* kNoRecovery = "no-recovery";
constexpr const char* kNotRepeatable = "not-repeatable";
constexpr const char* kPatternUnmatched = "pattern-unmatched";
// A rule of tests that stands for the expectation `faults`, so that it can be tolerated.
constexpr const char* kMissedFault = "missed-fault";

// The condition of `server-ended` if the exit code is 0.
constexpr const char* kRegularEnd = "regular end";

}  // namespace sim
