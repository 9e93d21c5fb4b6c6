// The flags of `maelstrom test` that say what is tested: those of Maelstrom.
#pragma once

#include <CLI/CLI.hpp>

#include "tools/programs/maelstrom/maelstrom_test.hpp"

namespace tools {

// REQUIRES: `test` outlives `command`.
void add_maelstrom_flags(CLI::App& command, MaelstromFlags& test);

// `models` gets their names with commas between them.
void add_consistency_models(CLI::App& command, std::string& models);

}  // namespace tools
