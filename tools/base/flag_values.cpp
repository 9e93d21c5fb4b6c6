#include "tools/base/flag_values.hpp"

#include <charconv>
#include <cstdio>

#include "sim/scenario/units.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

void wrong_usage(const std::string& what) {
  throw BadInput("bellwether: " + what);
}

std::uint64_t whole_number(const std::string& flag, std::string_view text, std::uint64_t least, std::uint64_t most) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error == std::errc{} && end == text.data() + text.size() && value >= least && value <= most) return value;
  wrong_usage(flag + ": '" + std::string(text) + "' is not a whole number from " + std::to_string(least) + " to " +
              std::to_string(most));
}

double decimal_number(const std::string& flag, std::string_view text, const std::string& what, DecimalLimits limits) {
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error == std::errc{} && end == text.data() + text.size() && value >= limits.least && value <= limits.most)
    return value;
  char range[64];
  std::snprintf(range, sizeof range, "from %.7g to %.7g", limits.least, limits.most);
  wrong_usage(flag + ": '" + std::string(text) + "' is not a number of " + what + " " + range);
}

core::Duration duration_value(const std::string& flag, std::string_view text) {
  const auto parsed = sim::parse_duration(text);
  if (!parsed.value) wrong_usage(flag + ": " + parsed.problem);
  return *parsed.value;
}

core::Duration positive_duration(const std::string& flag, std::string_view text) {
  const core::Duration value = duration_value(flag, text);
  if (value <= core::Duration{}) wrong_usage(flag + ": '" + std::string(text) + "' is too short");
  return value;
}

}  // namespace tools
