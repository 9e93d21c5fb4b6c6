// Loads scenario files.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace tools {

// The text of a file of at most 32 MiB. Throws BadInput.
std::string read_file(const std::string& path);

// A scenario for each file, or for each variant of its `matrix`; "-" is stdin. `overrides`: "PATH=VALUE". `warnings`:
// gets lines about what can have no effect; null: nobody wants to know. Throws BadInput with the problems of all files.
std::vector<sim::Scenario> load_scenarios(const std::vector<std::string>& files,
                                          const std::vector<std::string>& overrides = {},
                                          std::string* warnings = nullptr);

// For commands that take one scenario. Throws BadInput also if the file has several variants.
sim::Scenario load_scenario(const std::string& file, const std::vector<std::string>& overrides = {});

// Their inputs: the files that they were read from, the programs and other files that their commands name, and the
// files and directories that their nodes get a copy of.
std::vector<std::string> files_of(const std::vector<sim::Scenario>& scenarios);

// Throws BadInput if one of them tests programs, which this command does not do.
void refuse_tests(const std::vector<sim::Scenario>& scenarios, const std::string& command);

}  // namespace tools
