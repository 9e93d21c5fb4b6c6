// The key `date`.
#pragma once

#include <optional>
#include <string_view>

#include "sim/scenario/scenario.hpp"

namespace sim {

// "2027-01-01", which may go on with "T12:00:00" and "Z": the time since 1970. No value: it is no such date until 2200.
std::optional<Duration> parse_date(std::string_view text);

// No value: the default.
inline std::optional<Duration> start_date(const Scenario& scenario) {
  return scenario.test ? parse_date(scenario.test->date) : std::nullopt;
}

}  // namespace sim
