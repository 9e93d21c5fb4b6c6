#include "sim/scenario/saved_failure.hpp"

#include <ranges>

#include "sim/scenario/rules.hpp"

namespace sim {
namespace {

// A search can also fail by two names that no file can expect.
bool is_rule(std::string_view name) {
  return !rule_named(name).name.empty() || name == "determinism" || name == "property";
}

}  // namespace

std::string rule_in_heading(std::string_view text) {
  constexpr std::string_view kMark = "# Fails by ";
  for (const auto part : std::views::split(text, '\n')) {
    std::string_view line{part.begin(), part.end()};
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (!line.empty() && !line.starts_with('#') && line != "---") break;
    if (!line.starts_with(kMark)) continue;
    std::string_view rule = line.substr(kMark.size(), line.find(':') - kMark.size());
    if (rule.ends_with('.')) rule.remove_suffix(1);  // as the playground writes it
    if (is_rule(rule)) return std::string{rule};
  }
  return "";
}

}  // namespace sim
