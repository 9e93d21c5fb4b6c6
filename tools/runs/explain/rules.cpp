#include "tools/runs/explain/rules.hpp"

#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/invariants.hpp"
#include "sim/scenario/monitor_rules.hpp"

namespace tools {

std::string rule_of(const std::string& name) {
  if (name == "check") return "The program checks its own state while it runs, and stops when a check fails.";
  for (const std::vector<sim::InvariantRule>* all : {&sim::invariants(), &sim::test_rules()})
    for (const sim::InvariantRule& one : *all)
      if (one.name == name) return one.rule;
  if (name.starts_with(sim::kMonitorRuleAtEnd)) return "The monitor of the nodes requires this at the end of the run.";
  if (name.starts_with(sim::kMonitorRule)) return "The monitor of the nodes requires this.";
  if (name == "expect faults")
    return "Each fault of the scenario strikes, unless `expect.tolerated` lists missed-fault.";
  std::string rule;
  sim::format::expect_keys(sim::Expect{},
                           [&](const char* key, const auto&, const auto&, const sim::format::About& about) {
                             if (name == std::string{"expect "} + key)
                               rule += (rule.empty() ? "" : " ") + std::string{about.text};
                           });
  return rule.empty() ? "The scenario file expects it." : rule;
}

}  // namespace tools
