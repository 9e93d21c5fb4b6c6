// What came of one scenario with one seed or with several, and why the first run failed that did.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/report/junit.hpp"

namespace tools {

struct FailedRun {
  std::uint64_t seed = 0;
  std::string violated;  // the invariant, or `expect NAME`
  std::string rule;      // what must hold, in a sentence
  std::string detail;    // what happened instead; lines after the first belong to it
  std::string repeat;    // the command
};

struct SeedResults {
  std::uint64_t runs = 0, passed = 0;
  double wall_s = 0;
  std::optional<FailedRun> first_failed;
  std::vector<sim::RuleAccount> rules{};       // of all runs together
  std::map<std::string, std::string> notes{};  // of what was not tested: the first of each topic

  // `program`: as it was called.
  void add(const Result& result, const std::string& program);
};

// Rule, detail and command, a line for each, which begins with `indent`.
std::string text_of(const FailedRun& failed, const std::string& indent);

// `how_often`: its first line.
JunitFailure junit_failure(const FailedRun& failed, const std::string& how_often);
// `group`: see JunitCase.
JunitCase junit_case(const std::string& group, const sim::Scenario& scenario, const SeedResults& results);

}  // namespace tools
