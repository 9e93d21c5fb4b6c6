// The rules of a user's monitor (<bellwether/monitor.hpp>), as verdicts and `expect` name them, and its facts in
// traces.
#pragma once

#include <algorithm>
#include <string_view>

namespace sim {

// Before the name that the monitor gives, which may also be that of a built-in rule.
constexpr std::string_view kMonitorRule = "monitor.";
constexpr std::string_view kMonitorRuleAtEnd = "monitor.end.";  // of one that it requires in on_end()
constexpr const char* kMonitorRulePattern = R"(^monitor\.(end\.)?([A-Za-z0-9_-]|[^\x00-\x7F])+$)";

constexpr bool is_sign_of_monitor_rule(char sign) {
  constexpr std::string_view kSigns = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
  const bool is_ascii = static_cast<unsigned char>(sign) < 0x80;
  return !is_ascii || kSigns.find(sign) != std::string_view::npos;
}

constexpr bool is_monitor_rule(std::string_view name) {
  if (!name.starts_with(kMonitorRule)) return false;
  name.remove_prefix(name.starts_with(kMonitorRuleAtEnd) ? kMonitorRuleAtEnd.size() : kMonitorRule.size());
  return !name.empty() && std::ranges::all_of(name, is_sign_of_monitor_rule);
}

// A fact is a `log` record whose text begins so.
constexpr std::string_view kReports = "reports ";

}  // namespace sim
