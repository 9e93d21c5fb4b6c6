// The command lines that repeat or explain a run.
#pragma once

#include <string>

#include "tools/runs/jobs/campaign.hpp"

namespace tools {

// The command that repeats this run, for a shell.
std::string repeat_command(const std::string& program, const Job& job);

// The same without the name of the program, as a trace has it.
std::string repeat_arguments(const Job& job);

// The command that explains why it fails.
std::string explain_command(const std::string& program, const Job& job);

// The command that stops it at its failure.
std::string debug_command(const std::string& program, const Job& job);

// For a failure of servers: tries it on the real kernel.
bool can_be_confirmed_live(const sim::Scenario& scenario);
std::string confirm_command(const std::string& program, const Job& job);

}  // namespace tools
