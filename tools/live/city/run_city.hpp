// `city`: a live group with lamps, cars, ambulances and hospitals, to look at and to break.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/time.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

constexpr const char* kCityKeys = "Enter: kill the leader   c and Enter: a car crashes   q and Enter, or Ctrl-C: exit";

struct CityOptions {
  std::uint16_t http = 0;
  core::Duration down = core::Duration::s(10);
  std::optional<core::Duration> lasts;
};

ExitCode run_city(const CityOptions& options);

}  // namespace tools
