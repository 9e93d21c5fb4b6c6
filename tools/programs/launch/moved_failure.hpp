// Finds the files of a saved failure that has been moved, as from `fuzz-out` to `tests/bugs`.
#pragma once

#include <filesystem>
#include <optional>

#include "sim/scenario/scenario.hpp"

namespace tools {

// The folder from which the paths of the scenario count; it need not exist. That is its own, unless it is a saved
// failure and none of its files is there. Then it is the nearest from which all are found, if there is one.
std::optional<std::filesystem::path> folder_of_paths(const sim::Scenario& scenario);

// Throws BadInput, which names the line to change. REQUIRES: the scenario has no such folder.
[[noreturn]] void refuse_moved(const sim::Scenario& scenario);

}  // namespace tools
