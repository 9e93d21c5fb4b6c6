// Finds the files of a saved failure that has been moved, as from `fuzz-out` to `tests/bugs`.
#pragma once

#include <filesystem>
#include <optional>

#include "sim/scenario/scenario.hpp"

namespace tools {

// The folder from which the paths of the scenario count; it need not exist. That is its own, unless it is a saved
// failure that lacks files there, and a single other folder would lead to all. nullopt: nothing is found from its own.
std::optional<std::filesystem::path> folder_of_paths(const sim::Scenario& scenario);

// Throws BadInput, which names the line to change. REQUIRES: the scenario has no such folder.
[[noreturn]] void refuse_moved(const sim::Scenario& scenario);

}  // namespace tools
