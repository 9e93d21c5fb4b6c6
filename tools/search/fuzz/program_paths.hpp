// The programs of a scenario, as its file names them.
#pragma once

#include <filesystem>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace tools {

// A command line with whole paths, as it stands in `file`: files near it are named from its folder, so that both can be
// moved together. An argument that is a file begins with ../ or {here}/, which tells it from any text once the file has
// been moved alone. REQUIRES: the command line is valid.
std::string command_from(const std::filesystem::path& file, const std::string& command);

// The same for all commands of a scenario.
void name_commands_from(const std::filesystem::path& file, sim::Scenario& scenario);

}  // namespace tools
