// Words for the end of a server or a command.
#pragma once

#include "sim/process/computer/node_programs.hpp"

namespace tools::program {

// Begins the supervisor's own lines in the log, as for an end under `restart_after`.
constexpr const char* kSupervisorNotice = "[supervisor] ";

struct EndReport {
  std::string summary;    // one line: who, how, when and why
  std::string output;     // follows that: the node's last lines
  std::string signature;  // the same for the same crash in another run
};

// Its output is in the log by now.
EndReport report_end(const NodePrograms& node, const ServerPlan::Command& command, const NodeProcess::End& end);

// A program gets it by its own fault, such as SIGSEGV or SIGABRT.
bool is_crash_signal(int signal);

// What the node has printed in the last second, which has any report of a crash.
std::vector<std::string> recent_lines(const ProgramOutput& output, core::Member node, core::Instant now);

}  // namespace tools::program
