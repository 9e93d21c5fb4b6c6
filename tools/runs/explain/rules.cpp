#include "tools/runs/explain/rules.hpp"

#include "sim/scenario/format_expect.hpp"
#include "sim/scenario/rules.hpp"

namespace tools {

std::string rule_of(const std::string& name) {
  if (const std::string_view meaning = sim::rule_named(name).meaning; !meaning.empty()) return std::string{meaning};
  std::string rule;
  sim::format::expect_keys(sim::Expect{},
                           [&](const char* key, const auto&, const auto&, const sim::format::About& about) {
                             if (name == std::string{"expect "} + key)
                               rule += (rule.empty() ? "" : " ") + std::string{about.text};
                           });
  return rule.empty() ? "The scenario file expects it." : rule;
}

}  // namespace tools
