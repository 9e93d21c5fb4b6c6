// The command lines that repeat or explain a run.
#pragma once

#include <string>

#include "tools/jobs/campaign.hpp"

namespace tools {

// The command that repeats this run, for a shell.
std::string repeat_command(const std::string& program, const Job& job);

// The command that explains why it fails.
std::string explain_command(const std::string& program, const Job& job);

}  // namespace tools
