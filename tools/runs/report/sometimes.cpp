#include "tools/runs/report/sometimes.hpp"

#include "sim/judge/verdict/names.hpp"
#include "sim/judge/verdict/rule_account.hpp"
#include "sim/judge/verdict/verdict.hpp"
#include "tools/base/inert_text.hpp"

namespace tools {

std::string sometimes_text(const std::map<std::string, std::uint64_t>& tested, std::uint64_t runs,
                           const std::string& indent, const Style& style) {
  std::string text;
  for (const auto& [rule, count] : tested) {
    if (!rule.starts_with(sim::kSometimes)) continue;
    const std::string line =
        inert_text(rule) + " occurred in " + std::to_string(count) + " of " + sim::counted(runs, "run");
    text += indent + (count > 0 ? line : style.yellow("! " + sim::untested(line).text)) + "\n";
  }
  return text;
}

}  // namespace tools
