// Tells a failure that real file systems have from one that needs the strict model of disks.
#pragma once

#include <optional>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace tools {

// For a run that has failed. If its disks can lose writes under `posix`, it is repeated under `ext4`. Returns a
// sentence for the verdict if that run has no failure. Throws CutShort.
std::optional<std::string> advice_on_model(const sim::Scenario& scenario, std::uint64_t seed);

}  // namespace tools
